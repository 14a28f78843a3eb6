#include "gui/teach/classroom/student/class_strip.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/teach/classroom/student/ballot_card.h"
#include "gui/teach/classroom/student/student_session.h"

#include <QAccessible>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace {

constexpr int unreadMessagesMax = 3;

} // namespace

ClassStrip::ClassStrip(StudentSession& session, QWidget* parent)
    : QFrame(parent)
    , m_session(session)
    , m_grid(new QGridLayout)
    , m_seatLabel(new ElidedLabel(this))
    , m_notice(makePlainLabel({}, "", this))
    , m_openTaskButton(new QPushButton(tr("Open the exercise"), this))
    , m_newSeatButton(new QPushButton(tr("Join with another name…"), this))
    , m_renameButton(new QPushButton(tr("Change name…"), this))
    , m_rejoinButton(new QPushButton(tr("Back to the class"), this))
    , m_leaveButton(new QPushButton(this))
{
    setObjectName(QStringLiteral("topBar"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 5, 14, 5);
    column->setSpacing(6);
    m_seatLabel->setObjectName(QStringLiteral("classState"));
    m_seatLabel->setProperty("role", "title");
    m_notice->setObjectName(QStringLiteral("classNotice"));
    m_openTaskButton->setObjectName(QStringLiteral("openTask"));
    m_newSeatButton->setObjectName(QStringLiteral("otherSeat"));
    m_leaveButton->setObjectName(QStringLiteral("leaveClass"));
    m_renameButton->setObjectName(QStringLiteral("changeName"));
    m_rejoinButton->setObjectName(QStringLiteral("backToClass"));
    for (auto* button : {m_rejoinButton, m_openTaskButton})
        setLook(button, "kind", QStringLiteral("primary"));
    m_grid->setVerticalSpacing(4);
    column->addLayout(m_grid);
    column->addWidget(makeMessageCard());
    auto* ballot = new BallotCard(this);
    column->addWidget(ballot);
    connect(&session, &StudentSession::ballotChanged, ballot, &BallotCard::setBallot);
    connect(ballot, &BallotCard::voted, &session, &StudentSession::vote);
    connect(&session, &StudentSession::changed, this, &ClassStrip::refresh);
    connect(&session, &StudentSession::teacherMessageReceived, this, &ClassStrip::addMessage);
    connect(
        m_leaveButton, &QPushButton::clicked, this, [this] { m_session.isDisplaced() ? hide() : m_session.leave(); });
    connect(m_renameButton, &QPushButton::clicked, this, &ClassStrip::renameRequested);
    connect(m_newSeatButton, &QPushButton::clicked, this, &ClassStrip::newSeatRequested);
    connect(m_openTaskButton, &QPushButton::clicked, &session, &StudentSession::openTask);
    connect(m_rejoinButton, &QPushButton::clicked, this, [this] { m_session.rejoin(); });
    refresh();
}

QFrame* ClassStrip::makeMessageCard()
{
    m_messageCard = makeCardBox(this, "soft");
    auto* inside = new QHBoxLayout(m_messageCard);
    inside->setContentsMargins(14, 8, 8, 8);
    inside->setSpacing(12);
    m_message = makePlainLabel({}, "", m_messageCard);
    m_message->setObjectName(QStringLiteral("classMessage"));
    auto* dismiss = makePushButton(m_messageCard, "classMessageRead", tr("Dismiss"));
    inside->addWidget(m_message, 1);
    inside->addWidget(dismiss, 0, Qt::AlignTop);
    connect(dismiss, &QPushButton::clicked, this, &ClassStrip::clearMessages);
    m_messageCard->hide();
    return m_messageCard;
}

QString ClassStrip::message() const { return m_messageCard->isVisible() ? m_message->text() : QString(); }

void ClassStrip::refresh()
{
    const bool isInClass = m_session.isInClass(), isDisplaced = m_session.isDisplaced();
    const auto savedSeat = m_session.savedSeat();
    const auto name = sanitizeLine(savedSeat.name);
    const auto notice = isInClass ? m_session.notice()
        : isDisplaced
        ? tr("The seat of %1 is in use in another tab or window. Work here does not count for it.").arg(name)
        : tr("You were in a class as %1. Your seat and your points are still there.").arg(name);
    m_seatLabel->setText(m_session.seatText());
    m_notice->setText(notice);
    setLook(m_notice, "role", isInClass || isDisplaced ? QStringLiteral("pending") : QStringLiteral("title"));
    m_notice->setVisible(!notice.isEmpty());
    m_seatLabel->setVisible(isInClass);
    m_openTaskButton->setVisible(m_session.canOpenTask());
    m_renameButton->setVisible(isInClass);
    m_rejoinButton->setVisible(!isInClass);
    m_newSeatButton->setVisible(!isInClass);
    m_leaveButton->setText(isDisplaced ? tr("Dismiss") : tr("Leave the class"));
    if (!isInClass || m_session.exercise() != m_messagesExercise)
        clearMessages();
    updateLayout();
    setVisible(isInClass || isDisplaced || savedSeat.canRejoin(QDateTime::currentDateTime()));
    if (std::exchange(m_announcedNotice, notice) != notice && m_notice->isVisible()) {
        QAccessibleEvent alert(m_notice, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
}

/// Arranges the bar's labels and buttons in one row if the bar is wide enough. Otherwise the notice gets its own row,
/// with the related button below it.
void ClassStrip::updateLayout()
{
    constexpr int singleRowWidthMin = 72; // in characters
    const bool isNarrow = width() < singleRowWidthMin * Theme::letter();
    while (const auto* item = m_grid->takeAt(0))
        delete item;
    m_grid->setColumnStretch(0, int(isNarrow));
    m_grid->setColumnStretch(1, int(!isNarrow));
    m_grid->addWidget(m_seatLabel, 0, 0);
    if (!isNarrow) {
        m_grid->addWidget(m_notice, 0, 1);
        int column = 2;
        for (auto* button : {m_openTaskButton, m_renameButton, m_rejoinButton, m_newSeatButton, m_leaveButton})
            m_grid->addWidget(button, 0, column++);
        return;
    }
    m_grid->addWidget(m_renameButton, 0, 1);
    m_grid->addWidget(m_notice, 1, 0, 1, 3);
    m_grid->addWidget(m_openTaskButton, 2, 0, 1, 3, Qt::AlignLeft);
    m_grid->addWidget(m_rejoinButton, 3, 0, 1, 2, Qt::AlignLeft);
    m_grid->addWidget(m_leaveButton, m_session.isInClass() ? 0 : 3, 2);
    m_grid->addWidget(m_newSeatButton, 4, 0, 1, 3, Qt::AlignLeft);
}

void ClassStrip::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    if (event->oldSize().width() != width())
        updateLayout();
}

void ClassStrip::clearMessages()
{
    m_unreadMessages.clear();
    m_messageCard->hide();
}

void ClassStrip::addMessage(const QString& text)
{
    m_messagesExercise = m_session.exercise();
    m_unreadMessages << text;
    while (m_unreadMessages.size() > unreadMessagesMax)
        m_unreadMessages.removeFirst();
    m_message->setText(tr("Your teacher: %1").arg(m_unreadMessages.join(u'\n')));
    m_messageCard->show();
    QAccessibleEvent alert(m_message, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

} // namespace halab::app
