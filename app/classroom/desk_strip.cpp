#include "classroom/desk_strip.h"

#include "theme/theme.h"
#include "widgets/wrap_label.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

DeskStrip::DeskStrip(QWidget* parent)
    : QFrame(parent)
    , m_text(new WrapLabel(this))
    , m_back(new QPushButton(this))
    , m_discard(new QPushButton(tr("Discard…"), this))
{
    setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 5, 14, 5);
    m_text->setObjectName(QStringLiteral("deskState"));
    m_text->setProperty("role", "title");
    m_back->setObjectName(QStringLiteral("backToOwnClass"));
    m_discard->setObjectName(QStringLiteral("discardClass"));
    setLook(m_back, "kind", QStringLiteral("primary"));
    row->addWidget(m_text, 1);
    row->addWidget(m_back);
    row->addWidget(m_discard);
    connect(m_back, &QPushButton::clicked, this, &DeskStrip::classWanted);
    connect(m_discard, &QPushButton::clicked, this, &DeskStrip::discardWanted);
    hide();
}

void DeskStrip::showOpen(const QString& status)
{
    m_text->setText(tr("Your class is open: %1").arg(status));
    m_back->setText(tr("Back to the class"));
    m_discard->hide();
    show();
}

void DeskStrip::showInterrupted(const classroom::KeptClass& kept)
{
    const auto at = QDateTime::fromMSecsSinceEpoch(unixMilliseconds(kept.at)).toString(QStringLiteral("HH:mm"));
    m_text->setText(tr("Your class of %1 was interrupted. Its seats and results are kept. Students: %2")
                        .arg(at)
                        .arg(kept.seats.size()));
    m_back->setText(tr("Continue the class"));
    m_discard->show();
    show();
}

} // namespace halab::app
