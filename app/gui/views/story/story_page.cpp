#include "gui/views/story/story_page.h"

#include "base/human_duration.h"
#include "base/rfc3339.h"
#include "base/words.h"
#include "explain/files.h"
#include "explain/group_history.h"
#include "explain/report.h"
#include "explain/trace.h"
#include "explain/words.h"
#include "gui/kit/platform/aside.h"
#include "gui/kit/platform/browser_words.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/views/story/moment_table.h"
#include "gui/views/story/story_lanes.h"
#include "host/world.h"

#include <QApplication>
#include <QComboBox>
#include <QCoreApplication>
#include <QFileInfo>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QToolButton>

#include <algorithm>

namespace halab::app {

namespace {

using explain::Account;
using explain::Explanation;
using explain::Story;

constexpr std::size_t groupsMax = 500; ///< Limit of the group selector. Stories that need an explanation come first.
constexpr std::size_t troublesShownMax = 20;

QString wordsOf(const std::string& text) { return QString::fromStdString(text); }

/// Returns a label such as `{job="app"} → team`.
QString groupName(const Story& story)
{
    const auto labels = shownLine(explain::readGroupKey(story.target.group).labels);
    const auto group = labels.isEmpty() ? StoryPage::tr("a group without a name") : labels;
    return story.target.receiver.empty() ? group
                                         : QStringLiteral("%1 → %2").arg(group, shownLine(story.target.receiver));
}

QString titleOf(const Story& story)
{
    const auto count = story.messages.size();
    if (count == 0)
        return story.uncertain > 0 ? StoryPage::tr("Did a notification come?")
                                   : StoryPage::tr("Why did no notification come?");
    if (count == 1)
        return story.uncertain > 0 ? StoryPage::tr("Did one notification come, or more?")
                                   : StoryPage::tr("One notification came");
    return count == 2 ? StoryPage::tr("Why did two notifications come?")
                      : StoryPage::tr("Why did %1 notifications come?").arg(count);
}

/// Returns the entry for `explanation` in the notification selector.
QString choiceOf(const Story& story, const Explanation& explanation)
{
    const auto& messages = story.messages;
    if (messages.empty())
        return story.uncertain > 0 ? StoryPage::tr("none accepted") : StoryPage::tr("none sent");
    if (explanation.about.size() < 2)
        return explanation.cause == "two-alerts" ? wordsOf(explain::countWords(2, "alert"))
                                                 : StoryPage::tr("failed attempts");
    const auto at = explanation.about.back().message->cameAt();
    const auto later = wordsOf(formatHumanDuration(at - explanation.about.front().message->cameAt()));
    if (explanation.message == 0) // the preceding notification belongs to another story
        return StoryPage::tr("2, %1 apart").arg(later);
    const auto text = StoryPage::tr("%1, %2 later, %3")
                          .arg(wordsOf(explain::ordinalWords(explanation.message + 1)), later,
                              wordsOf(explain::clockWords(at).substr(0, 8)));
    if (const auto kind = messages[explanation.message].kind; kind && explain::isUnwanted(*kind))
        return QStringLiteral("%1 (%2)").arg(text, wordsOf(explain::wordOf(*kind)));
    return explanation.ruling.isExpected ? text : StoryPage::tr("%1 (unexpected)").arg(text);
}

/// Builds the text for a story that needs no diagnosis because only one notification is known.
Explanation toldOnce(const Story& story)
{
    Explanation out;
    if (story.messages.empty())
        return out;
    const auto& message = story.messages.back();
    const bool isNamed = !message.member.empty();
    out.ruling.answer = filled(message.isOnlyKept ? (isNamed ? Words::tr("%3 sent the last notification to %1 at %2.")
                                                             : Words::tr("%1 received the last notification at %2."))
                                                  : (isNamed ? Words::tr("%3 sent one notification to %1, at %2.")
                                                             : Words::tr("%1 received one notification, at %2.")),
        {story.target.receiver, explain::clockWords(message.at).substr(0, 8), message.member});
    out.ruling.because = message.isOnlyKept
        ? Words::tr(
              "A notification log keeps only the last notification of each group. To see more, add the log files.")
        : Words::tr("There was no second notification.");
    return out;
}

/// Returns the deepest folder that contains all `files`, with a trailing slash.
QString commonFolder(const std::vector<std::string>& files)
{
    QString out;
    for (const auto& file : files) {
        const auto folder = shownLine(file).section(u'/', 0, -2) + u'/';
        if (&file == &files.front())
            out = folder;
        while (!folder.startsWith(out) && !out.isEmpty())
            out = out.left(out.lastIndexOf(u'/', -2) + 1);
    }
    return out;
}

} // namespace

void StoryPage::chooseFiles(bool more)
{
    app::chooseFiles(window(),
        {.title = tr("Choose the logs of your Alertmanagers, or their nflog and silences files")},
        [this, more](const QStringList& files) {
            readFiles(more ? m_paths + files : files);
            Q_EMIT filesChosen();
        });
}

void StoryPage::readFiles(const QStringList& paths)
{
    auto wanted = paths;
    wanted.removeDuplicates();
    std::vector<std::string> names;
    for (const auto& path : wanted)
        names.push_back(path.toStdString());
    say(tr("Reading the files of your Alertmanagers…"), true);
    m_isReading = true;
    // A day of logs takes seconds to read. `machine` provides the disk, and is passed back to be destroyed on this
    // thread.
    workAside([this, alive = std::weak_ptr(m_alive), generation = ++m_generation, wanted, names,
                  machine = std::shared_ptr<MachineHost>(makeMachineHost())]() mutable {
        auto record = explain::readFiles(machine->host().disk(), names);
        auto account = std::make_shared<Account>();
        auto error = record ? QString() : wordsOf(record.error().toString());
        if (record)
            *account = explain::explain(std::move(*record));
        callLater(QCoreApplication::instance(),
            [this, alive, generation, wanted, error, account, machine = std::move(machine)]() mutable {
                machine.reset();
                if (alive.expired() || m_generation != generation)
                    return;
                m_isReading = false;
                if (!error.isEmpty())
                    return refuse(error);
                m_paths = wanted;
                m_isLive = false;
                take(std::move(*account));
            });
    });
}

/// Any previously loaded report stays visible.
void StoryPage::refuse(const QString& error)
{
    if (m_account.stories.empty()) {
        m_isLive = false;
        return say(shownText(error), false);
    }
    m_stack->setCurrentWidget(m_scroll);
    arrange();
    tell(this, shownText(error));
}

void StoryPage::readEvents(std::vector<Event> events)
{
    ++m_generation;
    m_isReading = false;
    m_isLive = true;
    m_paths.clear();
    take(explain::explainTrace(events));
}

void StoryPage::take(Account account)
{
    m_shown = {};
    m_account = std::move(account);
    QStringList names;
    const auto folder = commonFolder(m_account.files);
    for (const auto& file : m_account.files)
        names << shownLine(file).mid(folder.size());
    m_files->setText(m_isLive ? tr("events of the nodes in this lab") : names.join(QStringLiteral(", ")));
    m_addFile->setVisible(!m_isLive);
    m_promise->setText(m_isLive ? tr("The lab is paused while this page is open")
                                : tr("Your files are only read, and nothing is sent anywhere"));
    fillGroups();
    if (m_account.stories.empty() && !m_account.troubles.empty()) {
        QStringList lines;
        for (const auto& line : explain::writeTroubles(m_account))
            lines << shownLine(line);
        return say(lines.join(u'\n').trimmed(), false);
    }
    if (m_account.stories.empty())
        return say(m_isLive ? tr("No Alertmanager has flushed a group of alerts yet. After the first flush, you can "
                                 "see here what happened.")
                            : tr("These files contain no notification and no flush of a group of alerts."),
            false);
    // Move the focus to the diagram only if the user was waiting on this page, not typing elsewhere.
    const auto* focus = QApplication::focusWidget();
    const bool hasWaited = isVisible() && m_stack->currentWidget() != m_scroll && (!focus || isAncestorOf(focus));
    m_stack->setCurrentWidget(m_scroll);
    showStory();
    if (hasWaited)
        focusFirst();
}

void StoryPage::fillGroups()
{
    const QSignalBlocker quiet(m_groups);
    m_groups->clear();
    for (const auto& story : m_account.stories) {
        if (std::size_t(m_groups->count()) == groupsMax)
            break;
        m_groups->addItem(groupName(story));
        m_groups->setItemData(m_groups->count() - 1, titleOf(story), Qt::ToolTipRole);
    }
}

void StoryPage::showStoryOf(const QString& group, const QString& receiver, const QString& received)
{
    const auto key = group.toStdString();
    const auto at = parseRfc3339(received.toStdString());
    // Each integration of a receiver has its own story. Pick the one that contains the notification.
    const auto distance = [&](const Story& story) {
        auto out = Duration::max();
        if (shownLine(story.target.receiver) != receiver)
            return out;
        for (const auto& message : story.messages)
            if (message.group == key)
                out = std::min(out, at ? std::chrono::abs(message.at - at->instant) : Duration{});
        return out;
    };
    const auto& stories = m_account.stories;
    const auto found = std::ranges::min_element(stories, {}, distance);
    if (found == stories.end() || distance(*found) == Duration::max() || found - stories.begin() >= m_groups->count())
        return;
    m_groups->setCurrentIndex(int(found - stories.begin()));
    if (const auto answer = at ? found->answerAbout(at->instant) : std::nullopt)
        m_messages->setCurrentIndex(int(*answer));
}

const Story* StoryPage::story() const
{
    const int index = m_groups->currentIndex();
    return index < 0 || index >= int(m_account.stories.size()) ? nullptr : &m_account.stories[std::size_t(index)];
}

void StoryPage::showStory()
{
    const auto* one = story();
    if (!one)
        return;
    m_title->setText(titleOf(*one));
    {
        const QSignalBlocker quiet(m_messages);
        m_messages->clear();
        int first = -1;
        for (std::size_t i = 0; i < one->explanations.size(); ++i) {
            m_messages->addItem(choiceOf(*one, one->explanations[i]));
            if (first < 0 && !one->explanations[i].ruling.isExpected)
                first = int(i);
        }
        m_messages->setCurrentIndex(std::max(first, m_messages->count() > 0 ? 0 : -1));
    }
    m_messages->setEnabled(m_messages->count() > 1);
    showExplanation();
}

void StoryPage::showMoments()
{
    const auto& moments = m_shown.moments;
    std::vector<std::string> members;
    for (const auto& [name, member] : m_account.members)
        if (member.hasLog)
            members.push_back(name);
    m_lanes->show(m_shown, members);
    m_moments->show(moments, commonFolder(m_account.files));
    m_about->setText(tr("%1, %2").arg(wordsOf(explain::countWords(m_shown.others.size() + 1, "group")),
        wordsOf(explain::countWords(members.size(), "Alertmanager"))));
    m_date->setText(moments.empty()
            ? QString()
            : tr("%1, UTC").arg(wordsOf(explain::dateWords(moments.front().at))) + clocksTold());
    const auto observed = std::ranges::count(moments, true, &explain::Moment::isObserved);
    const auto concluded = int(moments.size()) - int(observed);
    m_counts->setText(m_isLive ? wordsOf(explain::countWords(std::size_t(observed), "event"))
                               : tr("%1, %2").arg(wordsOf(explain::countWords(std::size_t(observed), "log line")),
                                     wordsOf(explain::countWords(std::size_t(concluded), "conclusion"))));
    for (auto* chip : {m_observed, m_concluded})
        chip->setVisible(concluded > 0 || !m_isLive);
    showKinds();
    // Preselect the notification log check, on which the answer is based.
    const auto looked = std::ranges::find(moments, explain::What::Looked, &explain::Moment::kind);
    const int chosen = looked == moments.end() ? -1 : int(looked - moments.begin());
    m_moments->choose(chosen);
    showMoment(chosen);
}

/// Returns notes about corrected clock skew and about log lines that don't name their Alertmanager.
QString StoryPage::clocksTold() const
{
    QString out;
    for (const auto& [name, member] : m_account.members)
        if (member.ahead != Duration{})
            out += (member.ahead > Duration{} ? tr("; the clock of %1 was %2 ahead")
                                              : tr("; the clock of %1 was %2 behind"))
                       .arg(shownLine(name), wordsOf(formatHumanDuration(std::chrono::abs(member.ahead))));
    if (std::ranges::any_of(m_account.members, [](const auto& member) { return member.second.isToldApart; }))
        out += tr("; the log lines have no names, so the first Alertmanager is the one that notified first");
    return out;
}

void StoryPage::showExplanation()
{
    const auto* one = story();
    if (!one)
        return;
    const int index = m_messages->currentIndex();
    m_shown = index < 0 ? *one : m_account.closeUp(*one, std::size_t(index));
    showMoments();
    const auto told = index < 0 ? toldOnce(*one) : m_shown.explanations.front();
    const auto& ruling = told.ruling;
    m_answer->setText(shownText(ruling.answer));
    m_because->setText(shownText(ruling.because));
    m_because->setVisible(!ruling.because.empty());
    m_lanes->setAccessibleDescription(tr("%1 The table below shows the same data.").arg(m_answer->text()));
    const auto rows = [](const std::vector<std::string>& texts, CardRow::Mark mark) {
        QList<CardRow> out;
        for (const auto& text : texts)
            out << CardRow{.mark = mark, .text = shownText(text), .right = {}};
        return out;
    };
    const auto side = [&](int at, const QString& title, const QString& text, const QList<CardRow>& cardRows,
                          const QList<CardAction>& actions = {}) {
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
        m_side[at]->show(card);
        m_side[at]->setVisible(!text.isEmpty() || !cardRows.isEmpty());
    };
    QList<CardAction> plays;
    if (ruling.replay) {
        const auto better = tr("Replay with %1").arg(wordsOf(formatHumanDuration(ruling.replay->better)));
        const auto again = tr("Replay unchanged");
        plays = {{.id = QStringLiteral("playBetter"), .label = better, .accessibleName = better},
            {.id = QStringLiteral("playAgain"), .label = again, .accessibleName = again}};
    }
    side(0, tr("How to prevent this"), shownText(ruling.advice), {}, plays);
    side(1, tr("Ruled out"), {}, rows(told.excluded, CardRow::Mark::Done));
    side(2, tr("Not known"), {}, rows(told.missing, CardRow::Mark::Todo));
    std::vector<std::string> problems;
    for (const auto& trouble : m_account.troubles)
        if (problems.size() < troublesShownMax)
            problems.push_back(trouble.answer + " " + trouble.advice);
    if (const auto more = m_account.troubles.size() - problems.size(); more > 0)
        problems.push_back(
            wordsHere(QString::fromStdString(
                          filled(Words::tr("%1 more problems are not shown. `halab explain --format=json` lists all."),
                              {std::to_string(more)})))
                .toStdString());
    side(3, tr("Also in these logs"), {}, rows(problems, CardRow::Mark::Stop));
    m_side.front()->parentWidget()->setHidden(std::ranges::all_of(m_side, &QWidget::isHidden));
    arrange();
}

void StoryPage::play(const QString& how)
{
    const auto* one = story();
    const int index = m_messages->currentIndex();
    if (!one || index < 0 || !one->explanations[std::size_t(index)].ruling.replay)
        return;
    const auto& replay = *one->explanations[std::size_t(index)].ruling.replay;
    deploy::PlayedMessage message{.members = replay.members,
        .turn = how == u"playBetter" ? replay.better : replay.turn,
        .answer = replay.answer,
        .receiver = one->target.receiver,
        .groupedBy = {}};
    auto labels = explain::readGroupKey(one->target.group).values;
    for (const auto& [name, value] : labels)
        message.groupedBy.push_back(name);
    labels.try_emplace("alertname", replay.alert.empty() ? "PlayedAgain" : replay.alert);
    Q_EMIT playWanted(message, labels);
}

void StoryPage::showMoment(int moment)
{
    const auto& moments = m_shown.moments;
    m_lanes->choose(moment);
    if (moment < 0 || moment >= int(moments.size())) {
        m_line->setText(m_isLive ? tr("Double-click a row to see that moment in the lab.")
                                 : tr("Select a row or a mark to see its log line."));
        return;
    }
    const auto& source = moments[std::size_t(moment)].source;
    if (source.event != 0 || m_isLive)
        m_line->setText(tr("Press Enter or double-click to see this moment in the lab."));
    else
        m_line->setText(source.line > 0 ? breakable(lineOf(source))
                                        : tr("Concluded: %1").arg(shownText(moments[std::size_t(moment)].how)));
}

/// Returns the original log line, or an error message if the file can no longer be read.
QString StoryPage::lineOf(const explain::Source& source) const
{
    constexpr std::size_t shownMax = 1500;
    if (!source.text.empty())
        return shownText(source.text);
    const auto machine = makeMachineHost();
    const auto bytes = machine->host().disk().readRange(source.file, source.offset, shownMax);
    if (!bytes)
        return wordsHere(shownText(bytes.error().toString()));
    const auto end = bytes->find('\n');
    const bool isCut = end == std::string::npos && bytes->size() == shownMax;
    return shownText(bytes->substr(0, end)) + (isCut ? QStringLiteral("…") : QString());
}

void StoryPage::openMoment(int moment)
{
    const auto& moments = m_shown.moments;
    if (moment >= int(moments.size()))
        return;
    // A concluded moment has no event of its own, so use the nearest earlier one.
    while (moment >= 0 && moments[std::size_t(moment)].source.event == 0)
        --moment;
    if (moment >= 0)
        Q_EMIT eventWanted(moments[std::size_t(moment)].source.event);
}

void StoryPage::showKinds()
{
    const bool observed = m_observed->isChecked(), concluded = m_concluded->isChecked();
    m_lanes->setShown(observed, concluded);
    m_moments->setShown(observed, concluded);
}

QString StoryPage::text() const
{
    QString out;
    if (story())
        for (const auto& line : explain::writeText(m_account, m_shown))
            out += shownText(line) + u'\n';
    return out;
}

void StoryPage::focusFirst()
{
    if (m_stack->currentWidget() == m_scroll)
        m_lanes->setFocus(Qt::OtherFocusReason);
    else
        m_noteFiles->setFocus(Qt::OtherFocusReason);
}

} // namespace halab::app
