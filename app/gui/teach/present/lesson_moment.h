#pragma once

// The moments of a presentation, which work like its slides, and text helpers for building them.

#include "exercise/snapshot.h"
#include "gui/session/message_animator.h"

#include <QList>
#include <QString>

#include <vector>

namespace halab::app {

/// A question as shown to the class on the projector.
struct PresentedQuestion {
    struct Choice {
        QString text;
        int votes = 0;
        /// True if this choice is a correct answer. Stays false until the answer has been revealed.
        bool isCorrect = false;
    };

    QString id; ///< The question's ID. Empty if there is no question to present.
    QString prompt;
    QStringList facts; ///< Background information needed to answer.
    /// The answer options to display. For a numeric question, these are the numbers that the students gave.
    QList<Choice> choices;
    bool isNumber = false;
    bool isTime = false; ///< The numbers are durations in seconds.
    bool hasVotes = false; ///< Whether the class's answers are shown.

    QString displayText(const Choice& choice) const
    {
        return isTime ? choice.text + QStringLiteral(" s") : choice.text;
    }
};

/// One point at which a presentation pauses: a sentence, and the lab state shown with it.
struct LessonMoment {
    enum class Kind {
        Step, ///< A step begins.
        Question, ///< A question for the class, before the lab answers it.
        Votes, ///< Shows how the class answered the question that was just asked.
        Narration, ///< The exercise's narration of an event.
        /// A presentation slide that explains a question's correct answer or shows the result of an exercise step.
        Answer,
        Problem, ///< The lesson is stuck, and the text says how to continue.
        End,
    };

    Kind kind = Kind::Narration;
    int step = 0;
    QString text; ///< The main sentence shown at this point of the presentation.
    QString details = {}; ///< Additional text, shown in a smaller font.
    /// The key for looking up the speaker notes for this point of the presentation. It is the text as written in the
    /// lab, before placeholders are replaced by values from this run.
    QString key = {};
    PresentedQuestion question = {}; ///< The question for the class, if any. It is shown instead of the topology view.
    lab::SnapshotPtr snapshot = {};
    std::vector<MovingGlyph> messages = {}; ///< Messages frozen in mid-flight.
};

/// The slides (LessonMoment) of a lab presentation so far, with a cursor that marks the displayed slide. add() moves
/// the cursor to the new slide only if the list was empty or expectMore() was called.
class LessonMomentList {
public:
    void clear();
    void add(LessonMoment moment);
    /// Makes the next add() also display the presentation slide that it adds. Called when the lab is told to continue.
    void expectMore() { m_showsNextAdded = true; }
    /// forward() shows the presentation's next pause point, and back() shows the previous one. Both return false if
    /// there is no such pause point.
    bool forward();
    bool back();

    bool isEmpty() const { return m_moments.isEmpty(); }
    /// Returns true if the presentation shows the last LessonMoment (a point at which it paused) in this list, or if
    /// the list is empty.
    bool isAtEnd() const { return m_shownIndex + 1 >= m_moments.size(); }
    const LessonMoment* shown() const { return m_shownIndex < 0 ? nullptr : &m_moments[m_shownIndex]; }
    int shownIndex() const { return m_shownIndex; }
    const QList<LessonMoment>& all() const { return m_moments; }
    /// Stores `snapshot` and the in-flight `messages` in every presentation slide (LessonMoment) added during the
    /// current pause. The slides need this update because animated messages can still move a little after lab time has
    /// stopped.
    void updateLabState(const lab::SnapshotPtr& snapshot, const std::vector<MovingGlyph>& messages);

    /// Returns the 1-based number of the displayed pause point (LessonMoment) within its exercise step.
    int numberInStep() const;
    /// Returns how many LessonMoments (points at which the presentation pauses) the displayed exercise step has so far.
    int countInStep() const;

private:
    QList<LessonMoment> m_moments;
    int m_shownIndex = -1;
    /// Index of the first entry that was added to m_moments during the lab's current pause.
    int m_firstIndexOfPause = 0;
    bool m_showsNextAdded = false;
};

/// A text split into its first sentence and the rest.
struct SentenceSplit {
    QString first, rest;
};
SentenceSplit splitFirstSentence(const QString& text);
/// Converts a lab's Markdown to one line of plain text, without emphasis, code or list markers.
QString stripLabMarkdown(QString markdown);

} // namespace halab::app
