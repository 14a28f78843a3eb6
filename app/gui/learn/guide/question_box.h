#pragma once

#include "exercise/guide_view.h"

#include <QHash>
#include <QWidget>

#include <vector>

class QVBoxLayout;

namespace halab::app {

class ChoiceButton;
class NumberField;
class WrapLabel;

/// The questions of a step. A single choice is answered by choosing; check boxes and numbers by "Answer". The feedback
/// on a graded choice opens below that choice. Other feedback has its place below the question. A clicked choice never
/// moves.
class QuestionBox : public QWidget {
    Q_OBJECT

public:
    explicit QuestionBox(const std::vector<lab::CheckView>& checks, QWidget* parent = nullptr);
    /// Nobody knows yet whether the answers are right.
    void setPrediction();
    void show(const std::vector<lab::CheckView>& checks);
    QWidget* firstField() const { return m_first; }

Q_SIGNALS:
    /// For check boxes, `value` has one line for each ticked choice that has not been graded yet.
    void answered(const QString& questionId, const QString& value);
    void told(QWidget* message); ///< a new message, or the next field, has to come into view
    /// Somebody wants to see where a choice stands; without a file it is among the node's flags.
    void placeWanted(const QString& node, const QString& file, int line);

private:
    struct Entry {
        std::string id;
        std::vector<std::pair<std::string, ChoiceButton*>> choices;
        NumberField* number = nullptr;
        WrapLabel* message = nullptr;
        QHash<const ChoiceButton*, WrapLabel*> objections; ///< The feedback on each wrong choice so far.

        /// Returns the button of `choice`, or nullptr if the question has no such choice.
        ChoiceButton* findButton(const std::string& choice) const;
    };

    void separateFromNextQuestion(const Entry& entry);
    void addChoices(const lab::GuideQuestionView& question);
    void addSelectionButton();
    void addPlace(const lab::ChoiceLocationView& place);
    void addNumber(const lab::GuideQuestionView& question);
    void addMessage();
    void showMessage(Entry& entry, const lab::CheckView& check, const lab::GuideQuestionView& question);
    bool showObjection(Entry& entry, const std::string& choice, const QString& text);
    void placeBelowChoice(const Entry& entry, const std::string& choice, QWidget* label);
    void answerNumbers();

    QVBoxLayout* m_column = nullptr;
    QWidget* m_first = nullptr;
    bool m_isPrediction = false;
    std::vector<Entry> m_entries;
};

} // namespace halab::app
