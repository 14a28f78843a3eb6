#include "gui/teach/classroom/class_strip.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/class_seat.h"

#include <QAccessible>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace {

constexpr int unreadMax = 3;

} // namespace

ClassStrip::ClassStrip(ClassSeat& seat, QWidget* parent)
    : QFrame(parent)
    , m_seat(seat)
    , m_grid(new QGridLayout)
    , m_state(new ElidedLabel(this))
    , m_notice(new WrapLabel(this))
    , m_open(new QPushButton(tr("Open the exercise"), this))
    , m_other(new QPushButton(tr("Join with another name…"), this))
    , m_name(new QPushButton(tr("Change name…"), this))
    , m_return(new QPushButton(tr("Back to the class"), this))
    , m_leave(new QPushButton(this))
{
    setObjectName(QStringLiteral("topBar"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 5, 14, 5);
    column->setSpacing(6);
    m_state->setObjectName(QStringLiteral("classState"));
    m_state->setProperty("role", "title");
    m_notice->setObjectName(QStringLiteral("classNotice"));
    m_notice->setTextFormat(Qt::PlainText);
    m_open->setObjectName(QStringLiteral("openTask"));
    m_other->setObjectName(QStringLiteral("otherSeat"));
    m_leave->setObjectName(QStringLiteral("leaveClass"));
    m_name->setObjectName(QStringLiteral("changeName"));
    m_return->setObjectName(QStringLiteral("backToClass"));
    for (auto* button : {m_return, m_open})
        setLook(button, "kind", QStringLiteral("primary"));
    m_grid->setVerticalSpacing(4);
    column->addLayout(m_grid);
    column->addWidget(makeCard());
    connect(&seat, &ClassSeat::changed, this, &ClassStrip::refresh);
    connect(&seat, &ClassSeat::told, this, &ClassStrip::tell);
    connect(m_leave, &QPushButton::clicked, this, [this] { m_seat.isDisplaced() ? hide() : m_seat.leave(); });
    connect(m_name, &QPushButton::clicked, this, &ClassStrip::nameWanted);
    connect(m_other, &QPushButton::clicked, this, &ClassStrip::seatWanted);
    connect(m_open, &QPushButton::clicked, &seat, &ClassSeat::openTask);
    connect(m_return, &QPushButton::clicked, this, [this] { m_seat.rejoin(); });
    refresh();
}

QFrame* ClassStrip::makeCard()
{
    m_card = new QFrame(this);
    m_card->setProperty("card", "soft");
    auto* inside = new QHBoxLayout(m_card);
    inside->setContentsMargins(14, 8, 8, 8);
    inside->setSpacing(12);
    m_message = new WrapLabel(m_card);
    m_message->setObjectName(QStringLiteral("classMessage"));
    m_message->setTextFormat(Qt::PlainText);
    auto* read = new QPushButton(tr("Dismiss"), m_card);
    read->setObjectName(QStringLiteral("classMessageRead"));
    inside->addWidget(m_message, 1);
    inside->addWidget(read, 0, Qt::AlignTop);
    connect(read, &QPushButton::clicked, this, &ClassStrip::forgetMessages);
    m_card->hide();
    return m_card;
}

QString ClassStrip::message() const { return m_card->isVisible() ? m_message->text() : QString(); }

void ClassStrip::refresh()
{
    const bool isIn = m_seat.isIn(), isDisplaced = m_seat.isDisplaced();
    const auto kept = m_seat.kept();
    const auto name = shownLine(kept.name);
    const auto notice = isIn ? m_seat.notice()
        : isDisplaced
        ? tr("The seat of %1 is in use in another tab or window. Work here does not count for it.").arg(name)
        : tr("You were in a class as %1. Your seat and your points are still there.").arg(name);
    m_state->setText(m_seat.seatText());
    m_notice->setText(notice);
    setLook(m_notice, "role", isIn || isDisplaced ? QStringLiteral("pending") : QStringLiteral("title"));
    m_notice->setVisible(!notice.isEmpty());
    m_state->setVisible(isIn);
    m_open->setVisible(m_seat.canOpenTask());
    m_name->setVisible(isIn);
    m_return->setVisible(!isIn);
    m_other->setVisible(!isIn);
    m_leave->setText(isDisplaced ? tr("Dismiss") : tr("Leave the class"));
    if (!isIn || m_seat.exercise() != m_about)
        forgetMessages();
    fit();
    setVisible(isIn || isDisplaced || kept.isFresh(QDateTime::currentDateTime()));
    if (std::exchange(m_said, notice) != notice && m_notice->isVisible()) {
        QAccessibleEvent told(m_notice, QAccessible::Alert);
        QAccessible::updateAccessibility(&told);
    }
}

/// Uses one row if there is space. Otherwise the notice gets its own row, with the related button below it.
void ClassStrip::fit()
{
    constexpr int oneRowFrom = 72; // in characters
    const bool isNarrow = width() < oneRowFrom * Theme::letter();
    while (const auto* item = m_grid->takeAt(0))
        delete item;
    m_grid->setColumnStretch(0, int(isNarrow));
    m_grid->setColumnStretch(1, int(!isNarrow));
    m_grid->addWidget(m_state, 0, 0);
    if (!isNarrow) {
        m_grid->addWidget(m_notice, 0, 1);
        int column = 2;
        for (auto* button : {m_open, m_name, m_return, m_other, m_leave})
            m_grid->addWidget(button, 0, column++);
        return;
    }
    m_grid->addWidget(m_name, 0, 1);
    m_grid->addWidget(m_notice, 1, 0, 1, 3);
    m_grid->addWidget(m_open, 2, 0, 1, 3, Qt::AlignLeft);
    m_grid->addWidget(m_return, 3, 0, 1, 2, Qt::AlignLeft);
    m_grid->addWidget(m_leave, m_seat.isIn() ? 0 : 3, 2);
    m_grid->addWidget(m_other, 4, 0, 1, 3, Qt::AlignLeft);
}

void ClassStrip::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    if (event->oldSize().width() != width())
        fit();
}

void ClassStrip::forgetMessages()
{
    m_unread.clear();
    m_card->hide();
}

void ClassStrip::tell(const QString& text)
{
    m_about = m_seat.exercise();
    m_unread << text;
    while (m_unread.size() > unreadMax)
        m_unread.removeFirst();
    m_message->setText(tr("Your teacher: %1").arg(m_unread.join(u'\n')));
    m_card->show();
    QAccessibleEvent told(m_message, QAccessible::Alert);
    QAccessible::updateAccessibility(&told);
}

} // namespace halab::app
