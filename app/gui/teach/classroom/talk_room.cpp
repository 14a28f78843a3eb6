#include "gui/teach/classroom/talk_room.h"

#include "common/plain_text.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/present/presenter.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace halab::app {

TalkRoom::TalkRoom(ClassHost& classHost, LabNamer nameLab, QObject* parent)
    : QObject(parent)
    , m_classHost(classHost)
    , m_nameLab(std::move(nameLab))
{
    connect(&classHost, &ClassHost::changed, this, &TalkRoom::refresh);
    connect(&classHost, &ClassHost::closed, this, [this] {
        forgetAssignments();
        m_hasTalkBegun = !m_presenter.isNull();
        refresh();
    });
}

void TalkRoom::follow(Presenter& presenter)
{
    m_presenter = &presenter;
    m_hasTalkBegun = true;
    presenter.setVoteProvider([this](const QString& /*question*/) { return countVotes(); });
    connect(&presenter, &Presenter::sceneChanged, this, &TalkRoom::onSceneChanged);
    connect(&presenter, &QObject::destroyed, this, &TalkRoom::refresh);
    onSceneChanged();
}

void TalkRoom::toggleAddress()
{
    m_showsAddress = !m_showsAddress;
    refresh();
}

void TalkRoom::onSceneChanged()
{
    m_showsAddress = false;
    refresh();
}

std::string TalkRoom::labNameOf(const QString& folder)
{
    if (!m_labNames.contains(folder))
        m_labNames[folder] = m_nameLab(folder);
    return m_labNames[folder].toStdString();
}

void TalkRoom::refresh()
{
    if (!m_classHost.isOpen())
        return m_presenter ? m_presenter->setRoomNotice({}) : void();
    if (!m_presenter)
        return m_classHost.roster().showToAudience({.hasTalkEnded = m_hasTalkBegun});
    const auto frame = m_presenter->visibleFrame();
    beginAssignment(frame.assignment);
    m_classHost.roster().showToAudience(screenOf(frame));
    m_presenter->setRoomNotice(noticeFor(frame));
}

void TalkRoom::beginAssignment(const TalkAssignment& assignment)
{
    const auto folder = QString::fromStdString(assignment.labFolder);
    if (folder.isEmpty() || m_assignmentEnds.contains(folder))
        return;
    m_assignmentEnds[folder] = QDateTime::currentDateTime().addSecs(qint64{60} * assignment.minutes);
    if (m_classHost.roster().task().labId() != labNameOf(folder)) // otherwise the students have begun already
        Q_EMIT exerciseRequested(folder);
}

classroom::AudienceScreen TalkRoom::screenOf(const SceneFrame& frame)
{
    const auto plain = [](const std::string& text) { return labTextAsLine(text).toStdString(); };
    const auto& scene = frame.scene;
    const bool isDemo = !m_presenter->talkPage();
    classroom::AudienceScreen screen{
        .title = isDemo ? m_presenter->lesson().title.toStdString() : plain(scene.headline),
        .lead = plain(isDemo ? scene.headline + ' ' + scene.lead : scene.lead),
        .caption = plain(scene.caption),
        .isOpen = m_presenter->isVoteOpen(),
        .hasTalkEnded = m_presenter->isOver()};
    const auto pollOf = [this](const lab::SceneQuestion& question) {
        auto poll = makePollQuestion(question);
        poll.lab = labNameOf(m_presenter->lesson().folder);
        return poll;
    };
    for (const auto& question : answeredQuestionsOf(scene))
        screen.answered.push_back(pollOf(question));
    if (isDemo && scene.kind == lab::Scene::Kind::Question) {
        screen.question = pollOf(scene.question);
        screen.question->prompt = screen.caption;
    }
    return screen;
}

QMap<QString, int> TalkRoom::countVotes()
{
    QMap<QString, int> votes;
    refresh();
    if (const auto* poll = m_classHost.isOpen() ? m_classHost.roster().audience().shownPoll() : nullptr)
        for (const auto& [answer, count] : poll->tally())
            votes[sanitizeLine(answer)] = count;
    return votes;
}

QStringList TalkRoom::assignmentStatus(const QString& folder)
{
    const auto& seats = m_classHost.roster().seats();
    const auto doneCount = std::ranges::count_if(seats, [lab = labNameOf(folder)](const auto& entry) {
        const auto* progress = entry.second.effectiveProgressIn(lab);
        return progress && progress->isDone();
    });
    const auto timeFormat = QStringLiteral("HH:mm");
    return {tr("It is %1. We go on at %2.")
                .arg(QTime::currentTime().toString(timeFormat), m_assignmentEnds.value(folder).toString(timeFormat)),
        tr("Done: %1 of %2").arg(doneCount).arg(seats.size())};
}

RoomNotice TalkRoom::noticeFor(const SceneFrame& frame)
{
    const auto& audience = m_classHost.roster().audience();
    if (!frame.assignment.labFolder.empty())
        return {m_classHost.url(), assignmentStatus(QString::fromStdString(frame.assignment.labFolder))};
    RoomNotice notice{.url = m_classHost.voteUrl()};
    if (const auto* poll = audience.shownPoll()) {
        const bool isOpen = m_presenter->isVoteOpen();
        const auto count = std::size_t(std::accumulate(frame.votes.begin(), frame.votes.end(), 0));
        if (isOpen || count > 0)
            notice.status << tr("%1 of %2 have voted.").arg(isOpen ? poll->answers.size() : count).arg(audience.size());
        return notice;
    }
    if (!frame.invitesAudience && !m_showsAddress)
        return {};
    notice.status << tr("Joined: %1").arg(audience.size());
    if (m_classHost.address().ip.isLoopback())
        notice.status << tr("Only this machine can join.");
    return notice;
}

} // namespace halab::app
