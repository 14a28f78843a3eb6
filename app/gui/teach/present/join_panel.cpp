#include "gui/teach/present/join_panel.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/qr_code.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

JoinPanel::JoinPanel(QWidget* parent)
    : QWidget(parent)
    , m_code(new QrCodeView(this))
{
    setObjectName(QStringLiteral("joinPanel"));
    hide();
}

void JoinPanel::setUrl(const QString& url)
{
    m_code->setText(url);
    m_address = url.section(QStringLiteral("://"), 1);
    setVisible(!url.isEmpty());
    update();
}

void JoinPanel::resizeEvent(QResizeEvent* /*event*/) { m_code->setGeometry(0, 0, width(), height() - addressHeight()); }

void JoinPanel::paintEvent(QPaintEvent* /*event*/)
{
    constexpr qreal textShare = 0.94;
    QPainter painter(this);
    painter.fillRect(rect(), Qt::white); // like the code
    auto font = Theme::font(1, QFont::Medium);
    font.setPixelSize(std::max(1, addressHeight() * 2 / 3));
    while (font.pixelSize() > 1 && QFontMetricsF(font).horizontalAdvance(m_address) > textShare * width())
        font.setPixelSize(font.pixelSize() - 1);
    painter.setFont(font);
    painter.setPen(Qt::black);
    painter.drawText(rect().adjusted(0, m_code->hasCode() ? m_code->height() : 0, 0, 0),
        m_code->hasCode() ? int(Qt::AlignHCenter | Qt::AlignTop) : int(Qt::AlignCenter), m_address);
}

} // namespace halab::app
