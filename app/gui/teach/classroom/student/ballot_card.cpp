#include "gui/teach/classroom/student/ballot_card.h"

#include "classroom/audience.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QAccessible>
#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

BallotCard::BallotCard(QWidget* parent)
    : QFrame(parent)
    , m_question(makePlainLabel({}, "title", this))
    , m_numberRow(new QWidget(this))
    , m_number(new QLineEdit(m_numberRow))
    , m_unit(makePlainLabel({}, "", m_numberRow))
    , m_status(makePlainLabel({}, "muted", this))
{
    setObjectName(QStringLiteral("ballot"));
    setProperty("card", "soft");
    m_question->setObjectName(QStringLiteral("ballotQuestion"));
    m_status->setObjectName(QStringLiteral("ballotStatus"));
    m_number->setObjectName(QStringLiteral("ballotNumber"));
    m_number->setAccessibleName(tr("Your vote"));
    auto* send = new QPushButton(tr("Vote"), m_numberRow);
    auto* row = new QHBoxLayout(m_numberRow);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_number);
    row->addWidget(m_unit);
    row->addWidget(send);
    row->addStretch(1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 8, 14, 8);
    column->addWidget(m_question);
    column->addWidget(m_numberRow);
    column->addWidget(m_status);
    connect(m_number, &QLineEdit::returnPressed, send, &QPushButton::click);
    connect(send, &QPushButton::clicked, this,
        [this] { vote(classroom::normalizeVotedNumber(m_number->text().toStdString())); });
    hide();
}

void BallotCard::vote(const std::string& answer)
{
    if (answer.empty())
        return m_status->setText(tr("Enter a number."));
    m_status->setText(
        answer == m_ballot.answer ? tr("Your vote is in. Look at the screen.") : tr("Sending your vote…"));
    Q_EMIT voted({.question = m_ballot.question, .answer = answer});
}

/// Puts each choice's text beside a button with its letter, because a button cannot wrap its text.
void BallotCard::rebuildChoices()
{
    delete std::exchange(m_choiceArea, new QWidget(this));
    m_choices.clear();
    auto* grid = new QGridLayout(m_choiceArea);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setColumnStretch(1, 1);
    for (const auto& choice : m_ballot.choices) {
        const int index = int(m_choices.size());
        auto* label = makePlainLabel(sanitizeLine(choice), "", m_choiceArea);
        auto* button = new QPushButton(sanitizeLabel(QChar(u'A' + index)), m_choiceArea);
        button->setObjectName(QStringLiteral("ballotChoice%1").arg(index));
        button->setAccessibleName(sanitizeLine(choice));
        connect(button, &QPushButton::clicked, this, [this, index] { vote(std::to_string(index)); });
        label->setBuddy(button);
        label->installEventFilter(this);
        grid->addWidget(button, index, 0);
        grid->addWidget(label, index, 1);
        m_choices << button;
    }
    static_cast<QVBoxLayout*>(layout())->insertWidget(1, m_choiceArea);
}

/// Lets a click on the text of a choice press its button.
bool BallotCard::eventFilter(QObject* watched, QEvent* event)
{
    const auto* label = qobject_cast<QLabel*>(watched);
    if (event->type() != QEvent::MouseButtonPress || !label)
        return false;
    if (auto* button = qobject_cast<QPushButton*>(label->buddy()))
        button->click();
    return true;
}

void BallotCard::setBallot(const classroom::Ballot& ballot)
{
    const auto before = std::exchange(m_ballot, ballot);
    const bool isNew = before.question != ballot.question || before.choices != ballot.choices;
    setVisible(!ballot.question.empty());
    if (ballot.question.empty())
        return;
    m_question->setText(tr("Your teacher asks: %1").arg(sanitizeLine(ballot.lead + ' ' + ballot.caption).trimmed()));
    if (isNew) {
        rebuildChoices();
        m_number->setText(sanitizeLine(ballot.answer));
        QAccessibleEvent alert(m_question, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
    for (qsizetype i = 0; i < m_choices.size(); ++i) {
        const bool isChosen = ballot.answer == std::to_string(i);
        setLook(m_choices[i], "kind", isChosen ? QStringLiteral("primary") : QString());
        m_choices[i]->setAccessibleDescription(isChosen ? tr("Your vote") : QString());
    }
    m_unit->setText(sanitizeLine(ballot.unit));
    m_numberRow->setVisible(ballot.choices.empty());
    m_numberRow->setEnabled(ballot.isOpen);
    m_choiceArea->setEnabled(ballot.isOpen);
    if (!ballot.refusal.empty())
        return m_status->setText(sanitizeLine(ballot.refusal));
    m_status->setText(!ballot.isOpen ? tr("The vote is closed. Look at the screen.")
            : ballot.answer.empty()  ? tr("You can change your vote until your teacher goes on.")
                                     : tr("Your vote is in. Look at the screen."));
}

} // namespace halab::app
