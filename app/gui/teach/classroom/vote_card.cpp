#include "gui/teach/classroom/vote_card.h"

#include "classroom/vote_bars.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/teach/classroom/answer_card.h"

#include <QVBoxLayout>

namespace halab::app {

VoteCard::VoteCard(QWidget* parent)
    : QFrame(parent)
    , m_questionCombo(new ComboBox(this))
    , m_bars(new AnswerBars(this))
{
    setObjectName(QStringLiteral("voteCard"));
    setProperty("card", "true");
    m_questionCombo->setAccessibleName(tr("Question"));
    m_questionCombo->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(18, 12, 14, 14);
    column->setSpacing(6);
    column->addWidget(makePlainLabel(tr("Votes"), "title", this));
    column->addWidget(m_questionCombo);
    column->addWidget(m_bars);
    column->addStretch(1);
    hide();
}

void VoteCard::showPolls(const std::vector<classroom::AudiencePoll>& polls)
{
    if (classroom::countVotes(polls).total == 0) // a new class
        m_questionCombo->clear();
    for (const auto& poll : polls) {
        const auto key = QString::fromStdString(poll.question.key());
        if (!poll.answers.empty() && m_questionCombo->findData(key) < 0) {
            m_questionCombo->addItem(sanitizeLine(poll.question.prompt), key);
            m_questionCombo->setCurrentIndex(m_questionCombo->count() - 1);
        }
        if (m_questionCombo->currentData() != key)
            continue;
        QList<AnswerBars::Row> rows;
        for (const auto& bar : classroom::groupVotes(poll.question, poll.tally()))
            rows.append({.answer = sanitizeLine(bar.label), .studentCount = bar.count, .isCorrect = bar.isRight});
        m_bars->setRows(rows);
    }
    setVisible(m_questionCombo->count() > 0);
}

} // namespace halab::app
