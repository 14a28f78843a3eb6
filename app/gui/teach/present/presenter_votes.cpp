// The part of Presenter that closes and reopens the audience's votes, and shows them in copies of their scenes.

#include "common/plain_text.h"
#include "gui/teach/present/presenter.h"

#include <span>

namespace halab::app {

bool Presenter::isVoteOpen() const
{
    if (m_isFinished || talkPage() || !shown() || shown()->scene.kind != lab::Scene::Kind::Question || isRunning())
        return false;
    const auto question = sanitizeLine(shown()->scene.question.id);
    return !m_votes.contains(question) && !m_answeredQuestions.contains(question);
}

void Presenter::insertCopyOfShown()
{
    m_frames.insert(m_shownIndex + 1, SceneFrame(*shown()));
    m_firstFrameOfPause += int(m_firstFrameOfPause > m_shownIndex);
    m_firstLiveFrame += int(m_firstLiveFrame > m_shownIndex);
}

/// Closes the current question, and shows how the class has answered it. Returns false if there is nothing new to show.
bool Presenter::revealVotes()
{
    const auto question = sanitizeLine(shown()->scene.question.id);
    const auto votes = isVoteOpen() && m_voteProvider ? m_voteProvider(question) : QMap<QString, int>();
    if (votes.isEmpty())
        return false;
    m_votes[question] = votes;
    insertCopyOfShown();
    for (auto& later : std::span(m_frames).subspan(std::size_t(m_shownIndex) + 1))
        if (later.question().id == shown()->scene.question.id)
            later.votes = votes;
    goTo(m_shownIndex + 1);
    return true;
}

/// Shows the votes on the next prediction whose outcome the current scene reveals. Returns false if there is none.
bool Presenter::revealOutcome()
{
    if (talkPage() || isRunning() || (!isAtEnd() && m_frames[m_shownIndex + 1].outcome >= 0))
        return false;
    const auto outcomes = shown()->scene.outcomes;
    for (int index = shown()->outcome + 1; index < int(outcomes.size()); ++index) {
        const auto votes = m_votes.value(sanitizeLine(outcomes[std::size_t(index)].id));
        if (votes.isEmpty())
            continue;
        insertCopyOfShown();
        m_frames[m_shownIndex + 1].outcome = index;
        m_frames[m_shownIndex + 1].votes = votes;
        goTo(m_shownIndex + 1);
        return true;
    }
    return false;
}

/// Reopens the current question and removes the scene with its votes, unless its answer has been shown.
void Presenter::reopenVote()
{
    if (talkPage() || m_return || !shown() || isAtEnd())
        return;
    const auto id = shown()->scene.question.id;
    const auto& next = m_frames[m_shownIndex + 1];
    if (next.scene.kind != lab::Scene::Kind::Question || next.scene.question.id != id || next.votes.isEmpty() ||
        m_answeredQuestions.contains(sanitizeLine(id)))
        return;
    m_votes.remove(sanitizeLine(id));
    m_frames.removeAt(m_shownIndex + 1);
    m_firstFrameOfPause -= int(m_firstFrameOfPause > m_shownIndex);
    m_firstLiveFrame -= int(m_firstLiveFrame > m_shownIndex + 1);
    for (auto& frame : m_frames)
        if (frame.question().id == id)
            frame.votes.clear();
    emitAllChanged();
}

} // namespace halab::app
