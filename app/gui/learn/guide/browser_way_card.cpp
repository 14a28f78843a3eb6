#include "gui/learn/guide/browser_way_card.h"

#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QDesktopServices>
#include <QPushButton>
#include <QUrl>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

BrowserWayCard::BrowserWayCard(QWidget* parent)
    : QFrame(parent)
    , m_text(new WrapLabel(this))
    , m_openButton(new QPushButton(this))
{
    setObjectName(QStringLiteral("browserWay"));
    setProperty("card", "soft");
    m_openButton->setObjectName(QStringLiteral("openNodePage"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(10, 8, 10, 8);
    column->addWidget(m_text);
    column->addWidget(m_openButton, 0, Qt::AlignLeft);
    connect(m_openButton, &QPushButton::clicked, this, &BrowserWayCard::openPage);
    hide();
}

void BrowserWayCard::setWay(const lab::BrowserWayView& way)
{
    setVisible(!way.url.empty());
    if (std::exchange(m_way, way) == way)
        return;
    showLabText(m_text, way.text);
    m_openButton->setText(tr("Open %1").arg(sanitizeLabel(sanitizeLine(way.node))));
    m_openButton->setToolTip(sanitizeLine(way.url));
}

void BrowserWayCard::openPage()
{
    if (!QDesktopServices::openUrl(QUrl(QString::fromStdString(m_way.url))))
        showMessageBox(this, tr("No browser could be started. Open %1 yourself.").arg(sanitizeLine(m_way.url)));
}

} // namespace halab::app
