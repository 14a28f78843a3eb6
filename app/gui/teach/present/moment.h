#pragma once

#include "exercise/snapshot.h"
#include "gui/session/message_animator.h"

#include <QList>
#include <QString>

#include <vector>

namespace halab::app {

/// A question as a class sees it.
struct AskedQuestion {
    struct Choice {
        QString text;
        int votes = 0;
        bool isRight = false; ///< and this may be seen
    };

    QString id; ///< empty: nothing is asked
    QString ask;
    QStringList facts; ///< what one has to know for it
    QList<Choice> choices; ///< of a number: those that the class has given
    bool isNumber = false;
    bool isTime = false; ///< the numbers are seconds
    bool hasVotes = false; ///< the class's answers are shown

    QString shown(const Choice& choice) const { return isTime ? choice.text + QStringLiteral(" s") : choice.text; }
};

/// A place where a lesson stands still: a sentence, and the picture that goes with it.
struct Moment {
    enum class Kind {
        Step, ///< a step begins
        Question, ///< for the class, before the lab answers it
        Votes, ///< what the class has answered
        Happening, ///< what the exercise says about something that happens
        Answer, ///< why the answer is right
        Trouble, ///< the lesson does not go on by itself; says how it does
        End,
    };

    Kind kind = Kind::Happening;
    int step = 0;
    QString text; ///< the sentence
    QString more = {}; ///< what else belongs to it, in smaller letters
    QString key = {}; ///< finds the notes for it: the text as the lab has it, without the names of this run
    AskedQuestion question = {}; ///< stands in the picture's place
    lab::SnapshotPtr snapshot = {};
    std::vector<MovingGlyph> messages = {}; ///< that are held on their way
};

/// The moments that there were, and the one that is shown. What comes while an older one is shown waits its turn.
class Moments {
public:
    void clear();
    void add(Moment moment);
    /// The lab was asked to go on: the next moment that comes is shown at once.
    void expectMore() { m_isExpecting = true; }
    /// False where there is no other.
    bool forward();
    bool back();

    bool isEmpty() const { return m_all.isEmpty(); }
    /// Nothing newer than the shown one has come.
    bool isAtEnd() const { return m_shown + 1 >= m_all.size(); }
    const Moment* shown() const { return m_shown < 0 ? nullptr : &m_all[m_shown]; }
    int place() const { return m_shown; }
    const QList<Moment>& all() const { return m_all; }
    /// While time stands still, messages may come somewhat further: all that wait show where they are.
    void keepPicture(const lab::SnapshotPtr& snapshot, const std::vector<MovingGlyph>& messages);

    /// Of the shown one among those of its step: from 1, and how many there are by now.
    int numberInStep() const;
    int countInStep() const;

private:
    QList<Moment> m_all;
    int m_shown = -1;
    int m_stoodSince = 0; ///< the first one that came in this standstill
    bool m_isExpecting = false;
};

/// The first sentence of a text, and the rest.
struct Sentence {
    QString first, rest;
};
Sentence firstSentence(const QString& text);
/// A lab's text without its marks of emphasis and code.
QString withoutMarks(QString markdown);

} // namespace halab::app
