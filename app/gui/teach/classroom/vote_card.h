#pragma once

#include "classroom/audience.h"

#include <QFrame>

class QComboBox;

namespace halab::app {

class AnswerBars;

/// A card of the class page that shows the audience's votes on one selectable question of the demos.
class VoteCard : public QFrame {
    Q_OBJECT

public:
    explicit VoteCard(QWidget* parent);

    /// Shows the polls that have votes, or hides the card. Selects a poll when it gets its first vote.
    void showPolls(const std::vector<classroom::AudiencePoll>& polls);

private:
    QComboBox* m_questionCombo;
    AnswerBars* m_bars;
};

} // namespace halab::app
