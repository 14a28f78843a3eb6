#pragma once

#include "classroom/ballot.h"

#include <QFrame>
#include <QList>

class QLineEdit;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// Asks a student the question of the teacher's demo. It is hidden between questions, and never takes the focus.
class BallotCard : public QFrame {
    Q_OBJECT

public:
    explicit BallotCard(QWidget* parent = nullptr);

    void setBallot(const classroom::Ballot& ballot);

Q_SIGNALS:
    void voted(const halab::classroom::Vote& vote);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void rebuildChoices();
    void vote(const std::string& answer);

    classroom::Ballot m_ballot;
    WrapLabel* m_question;
    QWidget* m_choiceArea = nullptr;
    QList<QPushButton*> m_choices;
    QWidget* m_numberRow;
    QLineEdit* m_number;
    WrapLabel* m_unit;
    WrapLabel* m_status;
};

} // namespace halab::app
