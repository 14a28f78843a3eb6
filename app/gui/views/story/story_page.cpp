#include "gui/views/story/story_page.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/rfc3339.h"
#include "explain/formatting.h"
#include "explain/history/group_history.h"
#include "explain/history/trace.h"
#include "explain/logs/files.h"
#include "explain/report.h"
#include "explain/teaching_exercise.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/platform/browser_texts.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/views/story/moment_table.h"
#include "gui/views/story/story_lanes.h"
#include "host/world.h"
#include "redact/messages.h"
#include "tracking/group_key.h"

#include <QApplication>
#include <QComboBox>
#include <QCoreApplication>
#include <QFileInfo>
#include <QMetaMethod>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QToolButton>

#include <algorithm>

namespace halab::app {

namespace {

using explain::DiagnosisReport;
using explain::NotificationExplanation;
using explain::NotificationStory;

/// Maximum number of entries in the alert group selector. Groups whose notifications need an explanation come first.
constexpr std::size_t groupsMax = 500;
constexpr std::size_t problemsShownMax = 20;

QString asQString(const std::string& text) { return QString::fromStdString(text); }

/// Returns a label such as `{job="app"} → team`.
QString groupName(const NotificationStory& story)
{
    const auto labels = sanitizeLine(tracking::parseGroupKey(story.target.group).labels);
    const auto group = labels.isEmpty() ? StoryPage::tr("a group without a name") : labels;
    return story.target.receiver.empty() ? group
                                         : QStringLiteral("%1 → %2").arg(group, sanitizeLine(story.target.receiver));
}

QString storyTitle(const NotificationStory& story)
{
    const auto count = story.notifications.size();
    if (count == 0)
        return story.possibleDeliveries > 0 ? StoryPage::tr("Did a notification come?")
                                            : StoryPage::tr("Why did no notification come?");
    if (count == 1)
        return story.possibleDeliveries > 0 ? StoryPage::tr("Did one notification come, or more?")
                                            : StoryPage::tr("One notification came");
    return count == 2 ? StoryPage::tr("Why did two notifications come?")
                      : StoryPage::tr("Why did %1 notifications come?").arg(count);
}

/// Returns the entry for `explanation` in the notification selector.
QString explanationLabel(const NotificationStory& story, const NotificationExplanation& explanation, Time labStart)
{
    const auto& messages = story.notifications;
    if (messages.empty())
        return story.possibleDeliveries > 0 ? StoryPage::tr("none accepted") : StoryPage::tr("none sent");
    if (explanation.notifications.size() < 2)
        return explanation.cause == "two-alerts" ? asQString(explain::formatCount(2, "alert"))
                                                 : StoryPage::tr("failed attempts");
    const auto at = explanation.notifications.back().notification->deliveryTime();
    const auto delayText =
        asQString(formatHumanDuration(at - explanation.notifications.front().notification->deliveryTime()));
    if (explanation.notificationIndex == 0) // the preceding notification belongs to another story
        return StoryPage::tr("2, %1 apart").arg(delayText);
    const auto text = StoryPage::tr("%1, %2 later, %3")
                          .arg(asQString(explain::formatOrdinal(explanation.notificationIndex + 1)), delayText,
                              laneTimeText(at, labStart).chopped(2));
    if (const auto kind = messages[explanation.notificationIndex].kind; kind && tracking::isUnwanted(*kind))
        return QStringLiteral("%1 (%2)").arg(text, asQString(tracking::notificationKindText(*kind)));
    return explanation.diagnosis.isExpected ? text : StoryPage::tr("%1 (unexpected)").arg(text);
}

/// Builds the explanation shown for an alert group with only one known notification, which needs no diagnosis.
NotificationExplanation singleNotificationExplanation(const NotificationStory& story, Time labStart)
{
    NotificationExplanation out;
    if (story.notifications.empty())
        return out;
    const auto& message = story.notifications.back();
    const bool isNamed = !message.member.empty();
    out.diagnosis.summary =
        formatText(message.isFromSnapshotOnly ? (isNamed ? I18n::tr("%3 sent the last notification to %1 at %2.")
                                                         : I18n::tr("%1 received the last notification at %2."))
                                              : (isNamed ? I18n::tr("%3 sent one notification to %1, at %2.")
                                                         : I18n::tr("%1 received one notification, at %2.")),
            {story.target.receiver, laneTimeText(message.at, labStart).chopped(2).toStdString(), message.member});
    out.diagnosis.details = message.isFromSnapshotOnly
        ? I18n::tr("A notification log keeps only the last notification of each group. To see more, add the log files.")
        : I18n::tr("There was no second notification.");
    return out;
}

/// Returns the deepest folder that contains all `files`, with a trailing slash.
QString commonFolder(const std::vector<std::string>& files)
{
    QString out;
    for (const auto& file : files) {
        const auto folder = sanitizeLine(file).section(u'/', 0, -2) + u'/';
        if (&file == &files.front())
            out = folder;
        while (!folder.startsWith(out) && !out.isEmpty())
            out = out.left(out.lastIndexOf(u'/', -2) + 1);
    }
    return out;
}

} // namespace

void StoryPage::chooseFiles(bool append)
{
    app::chooseFiles(window(),
        {.title = tr("Choose the logs of your Alertmanagers, or their nflog and silences files")},
        [this, append](const QStringList& files) {
            readFiles(append ? m_paths + files : files);
            Q_EMIT filesChosen();
        });
}

void StoryPage::readFiles(const QStringList& paths)
{
    auto uniquePaths = paths;
    uniquePaths.removeDuplicates();
    std::vector<std::string> names;
    for (const auto& path : uniquePaths)
        names.push_back(path.toStdString());
    showPlaceholder(tr("Reading the files of your Alertmanagers…"), true);
    m_isReading = true;
    // A day of logs takes seconds to read. `machine` provides the disk, and is passed back to be destroyed on this
    // thread.
    runAsync([this, alive = std::weak_ptr(m_lifetimeToken), generation = ++m_generation, uniquePaths, names,
                 machine = std::shared_ptr<MachineHost>(makeMachineHost())]() mutable {
        auto history = explain::readFiles(machine->host().disk(), names);
        auto report = std::make_shared<DiagnosisReport>();
        auto error = history ? QString() : asQString(history.error().toString());
        if (history)
            *report = explain::explain(std::move(*history));
        callLater(QCoreApplication::instance(),
            [this, alive, generation, uniquePaths, error, report, machine = std::move(machine)]() mutable {
                machine.reset();
                if (alive.expired() || m_generation != generation)
                    return;
                m_isReading = false;
                if (!error.isEmpty())
                    return showReadError(error);
                m_paths = uniquePaths;
                m_labStart = zeroTime;
                setReport(std::move(*report));
                Q_EMIT filesRead(m_paths);
            });
    });
}

/// Shows why the files could not be read. Any previously loaded report stays visible.
void StoryPage::showReadError(const QString& error)
{
    if (m_report.stories.empty()) {
        m_labStart = zeroTime;
        return showPlaceholder(sanitizeText(error), false);
    }
    m_stack->setCurrentWidget(m_scroll);
    updateLayout();
    showMessageBox(this, sanitizeText(error));
}

void StoryPage::readEvents(const std::vector<Event>& events, Time labStart)
{
    ++m_generation;
    m_isReading = false;
    m_labStart = labStart;
    m_paths.clear();
    setReport(explain::explainTrace(events));
}

void StoryPage::setReport(DiagnosisReport report)
{
    m_shownStory = {};
    m_report = std::move(report);
    QStringList names;
    const auto folder = commonFolder(m_report.files);
    for (const auto& file : m_report.files)
        names << sanitizeLine(file).mid(folder.size());
    m_fileNamesLabel->setText(isFromLab() ? tr("events of the nodes in this lab") : names.join(QStringLiteral(", ")));
    m_addFile->setVisible(!isFromLab());
    m_statusNoteLabel->setText(m_report.unreadFiles.empty()
            ? tr("Your files are only read, and nothing is sent anywhere")
            : sanitizeLine(explain::describeUnreadFile(m_report.unreadFiles.front())));
    fillGroups();
    if (m_report.stories.empty() && !(m_report.problems.empty() && m_report.warnings.empty())) {
        QStringList lines;
        for (const auto& line : explain::writeProblems(m_report))
            lines << sanitizeLine(line);
        return showPlaceholder(lines.join(u'\n').trimmed(), false);
    }
    if (m_report.stories.empty())
        return showPlaceholder(isFromLab()
                ? tr("No Alertmanager has flushed a group of alerts yet. After the first flush, you can "
                     "see here what happened.")
                : tr("These files contain no notification and no flush of a group of alerts."),
            false);
    // Move the focus to the diagram only if the user was waiting on this page, not typing elsewhere.
    const auto* focus = QApplication::focusWidget();
    const bool shouldTakeFocus = isVisible() && m_stack->currentWidget() != m_scroll && (!focus || isAncestorOf(focus));
    m_stack->setCurrentWidget(m_scroll);
    showStory();
    if (shouldTakeFocus)
        focusFirst();
}

void StoryPage::fillGroups()
{
    const QSignalBlocker blocker(m_groupSelector);
    m_groupSelector->clear();
    for (const auto& story : m_report.stories) {
        if (std::size_t(m_groupSelector->count()) == groupsMax)
            break;
        m_groupSelector->addItem(groupName(story));
        m_groupSelector->setItemData(m_groupSelector->count() - 1, storyTitle(story), Qt::ToolTipRole);
    }
}

void StoryPage::showStoryOf(const QString& group, const QString& receiver, const QString& received)
{
    const auto key = group.toStdString();
    const auto at = parseRfc3339(received.toStdString());
    // Each integration of a receiver has its own story. Pick the one that contains the notification.
    const auto distance = [&](const NotificationStory& story) {
        auto out = Duration::max();
        if (!receiver.isEmpty() && sanitizeLine(story.target.receiver) != receiver)
            return out;
        for (const auto& message : story.notifications)
            if (message.group == key)
                out = std::min(out, at ? std::chrono::abs(message.at - at->instant) : Duration{});
        return out;
    };
    const auto& stories = m_report.stories;
    const auto found = std::ranges::min_element(stories, {}, distance);
    if (found == stories.end() || distance(*found) == Duration::max() ||
        found - stories.begin() >= m_groupSelector->count())
        return;
    m_groupSelector->setCurrentIndex(int(found - stories.begin()));
    if (const auto answer = at ? found->findExplanationAt(at->instant) : std::nullopt)
        m_notificationSelector->setCurrentIndex(int(*answer));
}

const NotificationStory* StoryPage::selectedStory() const
{
    const int index = m_groupSelector->currentIndex();
    return index < 0 || index >= int(m_report.stories.size()) ? nullptr : &m_report.stories[std::size_t(index)];
}

void StoryPage::showStory()
{
    const auto* current = selectedStory();
    if (!current)
        return;
    m_title->setText(storyTitle(*current));
    {
        const QSignalBlocker blocker(m_notificationSelector);
        m_notificationSelector->clear();
        int first = -1;
        for (std::size_t i = 0; i < current->explanations.size(); ++i) {
            m_notificationSelector->addItem(explanationLabel(*current, current->explanations[i], m_labStart));
            if (first < 0 && !current->explanations[i].diagnosis.isExpected)
                first = int(i);
        }
        m_notificationSelector->setCurrentIndex(std::max(first, m_notificationSelector->count() > 0 ? 0 : -1));
    }
    m_notificationSelector->setEnabled(m_notificationSelector->count() > 1);
    showExplanation();
}

void StoryPage::showMoments()
{
    const auto& moments = m_shownStory.timeline;
    std::vector<std::string> members;
    for (const auto& [name, member] : m_report.members)
        if (member.hasLog)
            members.push_back(name);
    m_lanes->setStory(m_shownStory, members, m_labStart);
    m_momentTable->setMoments(moments, commonFolder(m_report.files), m_labStart);
    m_scopeLabel->setText(
        tr("%1, %2").arg(asQString(explain::formatCount(m_shownStory.relatedGroups.size() + 1, "group")),
            asQString(explain::formatCount(members.size(), "Alertmanager"))));
    m_date->setText(moments.empty() || isFromLab()
            ? QString()
            : tr("%1, UTC").arg(asQString(explain::formatLongDate(moments.front().at))) + logCaveatsText());
    const auto observed = std::ranges::count(moments, true, &explain::StoryTimelineEntry::isObserved);
    const auto concluded = int(moments.size()) - int(observed);
    m_momentCountsLabel->setText(isFromLab()
            ? asQString(explain::formatCount(std::size_t(observed), "event"))
            : tr("%1, %2").arg(asQString(explain::formatCount(std::size_t(observed), "log line")),
                  asQString(explain::formatCount(std::size_t(concluded), "conclusion"))));
    for (auto* chip : {m_observedToggle, m_concludedToggle})
        chip->setVisible(concluded > 0 || !isFromLab());
    applyKindFilter();
    // Preselect the notification log check, on which the answer is based.
    const auto logCheck =
        std::ranges::find(moments, explain::HistoryEventKind::NflogChecked, &explain::StoryTimelineEntry::kind);
    const int selected = logCheck == moments.end() ? -1 : int(logCheck - moments.begin());
    m_momentTable->selectMoment(selected);
    showMoment(selected);
}

/// Returns caveats to append to the date label, each starting with "; ". They mention corrected clock skew, and log
/// lines without an Alertmanager name. Returns an empty string if there are no caveats.
QString StoryPage::logCaveatsText() const
{
    QString out;
    for (const auto& [name, member] : m_report.members)
        if (member.clockOffset != Duration{})
            out += (member.clockOffset > Duration{} ? tr("; the clock of %1 was %2 ahead")
                                                    : tr("; the clock of %1 was %2 behind"))
                       .arg(sanitizeLine(name), asQString(formatHumanDuration(std::chrono::abs(member.clockOffset))));
    if (std::ranges::any_of(m_report.members, [](const auto& member) { return member.second.isFromInterleavedLog; }))
        out += tr("; the log lines have no names, so the first Alertmanager is the one that notified first");
    return out;
}

void StoryPage::showExplanation()
{
    const auto* current = selectedStory();
    if (!current)
        return;
    const int index = m_notificationSelector->currentIndex();
    m_shownStory = index < 0 ? *current : m_report.focusOnExplanation(*current, std::size_t(index));
    showMoments();
    const auto explanation =
        index < 0 ? singleNotificationExplanation(*current, m_labStart) : m_shownStory.explanations.front();
    const auto& diagnosis = explanation.diagnosis;
    m_answer->setText(sanitizeText(diagnosis.summary));
    m_reasonLabel->setText(sanitizeText(diagnosis.details));
    m_reasonLabel->setVisible(!diagnosis.details.empty());
    m_lanes->setAccessibleDescription(tr("%1 The table below shows the same data.").arg(m_answer->text()));
    const auto makeRows = [](const std::vector<std::string>& texts, CardRow::Mark mark) {
        QList<CardRow> out;
        for (const auto& text : texts)
            out << CardRow{.mark = mark, .text = sanitizeText(text), .right = {}};
        return out;
    };
    const auto showSideCard = [&](int cardIndex, const QString& title, const QString& text,
                                  const QList<CardRow>& cardRows, const QList<CardAction>& actions = {}) {
        const Card card{.key = title,
            .title = title,
            .titleIsCode = false,
            .subtitle = text,
            .chip = {},
            .chipKind = {},
            .rows = cardRows,
            .code = {},
            .note = {},
            .actions = actions};
        m_sideCards[cardIndex]->show(card);
        m_sideCards[cardIndex]->setVisible(!text.isEmpty() || !cardRows.isEmpty());
    };
    QList<CardAction> replayActions;
    if (diagnosis.reproduction && isSignalConnected(QMetaMethod::fromSignal(&StoryPage::replayRequested))) {
        const auto better =
            tr("Replay with %1").arg(asQString(formatHumanDuration(diagnosis.reproduction->sufficientPeerTimeout)));
        const auto again = tr("Replay unchanged");
        replayActions = {{.id = QStringLiteral("playBetter"), .label = better, .accessibleName = better},
            {.id = QStringLiteral("playAgain"), .label = again, .accessibleName = again}};
    }
    // In a lab, the student is already in an exercise, and its number could give the answer away.
    const bool namesExercise = !isFromLab() && !diagnosis.advice.empty();
    const auto exercise = namesExercise ? explain::formatExerciseReference(explanation.cause) : std::string();
    showSideCard(
        0, tr("How to prevent this"), sanitizeText(diagnosis.advice + " " + exercise).trimmed(), {}, replayActions);
    showSideCard(1, tr("Ruled out"), {}, makeRows(explanation.ruledOut, CardRow::Mark::Done));
    showSideCard(2, tr("Not known"), {}, makeRows(explanation.unknowns, CardRow::Mark::Todo));
    std::vector<std::string> problems;
    for (const auto& problem : m_report.problems)
        if (problems.size() < problemsShownMax)
            problems.push_back(problem.summary + " " + problem.advice +
                (isFromLab() ? "" : " " + explain::formatExerciseReference(problem.cause)));
    if (const auto omittedCount = m_report.problems.size() - problems.size(); omittedCount > 0)
        problems.push_back(adaptTextForPlatform(
            QString::fromStdString(
                formatText(I18n::tr("%1 more problems are not shown. `halab explain --format=json` lists all."),
                    {std::to_string(omittedCount)})))
                               .toStdString());
    showSideCard(3, tr("Also in these logs"), {}, makeRows(problems, CardRow::Mark::Stop));
    m_sideCards.front()->parentWidget()->setHidden(std::ranges::all_of(m_sideCards, &QWidget::isHidden));
    updateLayout();
}

void StoryPage::requestReplay(const QString& actionId)
{
    const auto* current = selectedStory();
    const int index = m_notificationSelector->currentIndex();
    if (!current || index < 0 || !current->explanations[std::size_t(index)].diagnosis.reproduction)
        return;
    const auto& replay = *current->explanations[std::size_t(index)].diagnosis.reproduction;
    convert::NotificationReplaySpec message{.alertmanagerCount = replay.memberCount,
        .peerTimeout = actionId == u"playBetter" ? replay.sufficientPeerTimeout : replay.peerTimeout,
        .receiverDelay = replay.responseTime,
        .receiver = current->target.receiver,
        .groupBy = {}};
    auto labels = tracking::parseGroupKey(current->target.group).values;
    for (const auto& [name, value] : labels)
        message.groupBy.push_back(name);
    labels.try_emplace("alertname", replay.alertName.empty() ? "PlayedAgain" : replay.alertName);
    Q_EMIT replayRequested(message, labels);
}

void StoryPage::showMoment(int moment)
{
    const auto& moments = m_shownStory.timeline;
    m_lanes->selectMoment(moment);
    if (moment < 0 || moment >= int(moments.size())) {
        m_logLineLabel->setText(isFromLab() ? tr("Double-click a row to see that moment in the lab.")
                                            : tr("Select a row or a mark to see its log line."));
        return;
    }
    const auto& source = moments[std::size_t(moment)].source;
    if (source.traceEventId != 0 || isFromLab())
        m_logLineLabel->setText(tr("Press Enter or double-click to see this moment in the lab."));
    else
        m_logLineLabel->setText(source.line > 0
                ? addBreakHints(readLogLine(source))
                : tr("Concluded: %1").arg(sanitizeText(moments[std::size_t(moment)].evidence)));
}

/// Returns the log line without secrets, or an error message if the file can no longer be read. Reads at most 1,500
/// bytes from the file.
QString StoryPage::readLogLine(const explain::HistoryEventSource& source) const
{
    constexpr std::size_t bytesMax = 1500;
    if (!source.text.empty())
        return sanitizeText(redact::redactLogText(source.text));
    const auto machine = makeMachineHost();
    const auto bytes = machine->host().disk().readRange(source.file, source.offset, bytesMax);
    if (!bytes)
        return adaptTextForPlatform(sanitizeText(bytes.error().toString()));
    const auto end = bytes->find('\n');
    const bool isTruncated = end == std::string::npos && bytes->size() == bytesMax;
    return sanitizeText(redact::redactLogText(bytes->substr(0, end))) + (isTruncated ? QStringLiteral("…") : QString());
}

void StoryPage::openMomentInLab(int moment)
{
    const auto& moments = m_shownStory.timeline;
    if (moment >= int(moments.size()))
        return;
    // A concluded moment has no event of its own, so use the nearest earlier one.
    while (moment >= 0 && moments[std::size_t(moment)].source.traceEventId == 0)
        --moment;
    if (moment >= 0)
        Q_EMIT eventRequested(moments[std::size_t(moment)].source.traceEventId);
}

void StoryPage::applyKindFilter()
{
    const bool observed = m_observedToggle->isChecked(), concluded = m_concludedToggle->isChecked();
    m_lanes->setVisibleKinds(observed, concluded);
    m_momentTable->setVisibleKinds(observed, concluded);
}

QString StoryPage::text() const
{
    QString out;
    if (selectedStory())
        for (const auto& line : explain::writeText(m_report, m_shownStory))
            out += sanitizeText(line) + u'\n';
    return out;
}

void StoryPage::focusFirst()
{
    if (m_stack->currentWidget() == m_scroll)
        m_lanes->setFocus(Qt::OtherFocusReason);
    else
        m_chooseFilesButton->setFocus(Qt::OtherFocusReason);
}

} // namespace halab::app
