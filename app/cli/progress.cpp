#include "cli/progress.h"

#include "base/clock_text.h"
#include "base/human_duration.h"
#include "base/text.h"
#include "cli/console/guide_commands.h"
#include "cli/console/run_history.h"
#include "cli/lab_play.h"
#include "common/inline_markdown.h"
#include "common/terminal.h"
#include "exercise/code_blocks.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "lab/runner/runner.h"
#include "redact/messages.h"

#include <algorithm>
#include <sstream>
#include <utility>

namespace halab::app {

namespace progress_detail {

/// Markdown's emphasis means nothing on a terminal.
std::string plain(const std::string& text) { return stripInlineMarkdown(QString::fromStdString(text)).toStdString(); }

/// A lab's text must not look like a line of ours.
bool beginsWithOurSign(const std::string& word)
{
    return std::ranges::any_of(std::initializer_list<const char*>{"✔", "✖", "○", "◷", "▶", "…"},
        [&](const char* sign) { return word.starts_with(sign); });
}

/// Lines of at most `width` columns. A paragraph and an item of a list each begin one.
std::string wrapped(const std::string& text, std::size_t width)
{
    std::string out, line;
    for (const auto& paragraph : splitAt(text, '\n')) {
        std::istringstream words(paragraph);
        bool isFirst = true;
        for (std::string word; words >> word; isFirst = false) {
            if (!line.empty() && !beginsWithOurSign(word) && (isFirst || line.size() + 1 + word.size() > width))
                out += std::exchange(line, {}) + "\n";
            line += (line.empty() ? "" : " ") + word;
        }
    }
    return out + line;
}

/// A lab's text for a terminal: its words wrapped, its blocks of code line by line.
std::string laidOut(const std::string& text, std::size_t width)
{
    std::string out;
    std::size_t at = 0;
    for (const auto& block : lab::findCodeBlocks(text)) {
        if (const auto before = wrapped(plain(text.substr(at, block.begin - at)), width); !before.empty())
            out += before + "\n";
        for (const auto& line : block.lines)
            out += "    " + line + "\n";
        at = block.end;
    }
    return out + wrapped(plain(text.substr(at)), width);
}

std::size_t textColumns() { return std::size_t(std::min(100, terminal::columns().value_or(100))); }

std::string whole(Duration d) { return std::to_string(static_cast<long long>(seconds(d))) + " s"; }

/// "  (prometheus-1, prometheus.yml, line 8)"
std::string placeOf(const lab::GuideQuestionView& question, const std::string& choice)
{
    const auto place = question.choiceLocations.find(choice);
    if (place == question.choiceLocations.end())
        return {};
    const auto& [node, file, line] = place->second;
    return "  (" + formatSettingLocation(node, file, line) + ")";
}

/// "✔ prometheus-1 stopped       1 notification  after 4.5 s"
std::string lineOf(const lab::RoundView& round, const std::vector<lab::RoundView>& all)
{
    std::size_t width = 0;
    for (const auto& one : all)
        width = std::max(width, one.title.size());
    auto out = std::string(verdictMark(round.verdict)) + " " + round.title;
    if (round.notificationCount < 0)
        return out;
    out += std::string(width - round.title.size() + 2, ' ') + std::to_string(round.notificationCount) +
        (round.notificationCount == 1 ? " notification" : " notifications");
    if (round.notificationCount > 0)
        out += "  after " + formatHumanDuration(round.timeToFirstNotification);
    return out + (round.verdict == lab::ExerciseVerdict::Fail && !round.text.empty() ? "  " + round.text : "");
}

} // namespace progress_detail

Progress::Progress(lab::Session& session, bool live)
    : m_session(&session)
    , m_live(live)
{
    subscribe();
}

Progress::~Progress()
{
    if (m_session)
        leave();
}

void Progress::subscribe()
{
    m_subscription = m_session->world().trace().subscribe([this](const Event& event) { say(event); });
}

void Progress::leave()
{
    const auto guide = m_session->runner().view();
    m_session->world().trace().unsubscribe(m_subscription);
    m_session = nullptr;
    if (guide.currentStep < 0)
        return;
    // The steps before it are known; it is told anew.
    m_step = guide.currentStep - 1;
    for (const auto& check : guide.steps[static_cast<std::size_t>(guide.currentStep)].checks)
        m_checks.erase(check.id);
    for (const auto& question : guide.steps[static_cast<std::size_t>(guide.currentStep)].predictions)
        m_comparedPredictions.erase(question.id);
    m_rounds.clear();
    m_findings.clear();
    m_moves.clear();
}

void Progress::goOn(lab::Session& session)
{
    m_session = &session;
    subscribe();
    if (session.isResuming())
        terminal::line("The lab repeats the finished steps.");
}

std::string Progress::clock() const
{
    return formatRoundedClock(m_session->world().now() - m_session->startedAt(), {.decimals = 1});
}

void Progress::say(const Event& event)
{
    if (m_session->isSecret(event) || m_session->isResuming())
        return;
    if (const auto text = describeNotableEvent(event); !text.empty())
        terminal::line("  " + clock() + "  " + redact::redactMessage(text, m_secrets));
}

void Progress::begin()
{
    m_secrets = redact::findSecretsInFiles(m_session->exercise().material);
    const auto snapshot = m_session->snapshot();
    terminal::line(snapshot.guide.title + "  [" + snapshot.runtime + ", timing " + snapshot.timing + ", seed " +
        std::to_string(snapshot.seed) + "]");
    for (const auto& node : snapshot.nodes) {
        const auto shown = snapshot.runtime == "simulated" ? node.address + " (in the simulated network)"
                                                           : "http://" + node.address + "/";
        terminal::line("  " + node.name + "  " + shown + (node.addressNote.empty() ? "" : "  " + node.addressNote));
        if (node.state == lab::NodeState::Failed) // a real program, before anybody listened
            terminal::line("    " + node.stateText);
    }
}

void Progress::update()
{
    if (m_session->isResuming())
        return;
    const auto guide = m_session->runner().view();
    if (!guide.ready && guide.waitingFor != m_waiting) {
        m_waiting = guide.waitingFor;
        if (!m_waiting.empty())
            terminal::line("… waiting until " + m_waiting);
    }
    if (std::exchange(m_narrationNumber, guide.narrationNumber) != guide.narrationNumber && !guide.narration.empty())
        terminal::line("  “" + guide.narration + "”");
    steps(guide);
    if (m_live)
        liveLine(guide);
}

void Progress::steps(const lab::GuideView& guide)
{
    for (std::size_t i = 0; i < guide.steps.size(); ++i) {
        const auto& step = guide.steps[i];
        const bool begun = guide.ready && step.state != lab::StepState::Waiting;
        if (begun && static_cast<int>(i) > m_step) {
            m_step = static_cast<int>(i);
            terminal::line("▶ " + std::to_string(i + 1) + " " + step.title);
            terminal::lines("    ", progress_detail::laidOut(step.text, progress_detail::textColumns() - 4));
            for (const auto& chart : step.charts)
                terminal::line("    The command “chart” draws: " + chart.title);
            for (const auto& check : step.checks) {
                for (const auto& question : check.questions) {
                    terminal::line("    ? " + question.prompt +
                        (question.requiresAllCorrect ? " (several answers are right; enter them one by one)" : ""));
                    for (std::size_t c = 0; c < question.choices.size(); ++c)
                        terminal::line("      " + std::to_string(c + 1) + ") " +
                            question.displayText(question.choices[c]) +
                            progress_detail::placeOf(question, question.choices[c]));
                }
            }
        }
        if (begun)
            rounds(step);
        for (const auto& check : step.checks) {
            if (!check.round.empty())
                continue; // in a line of its round
            if (static_cast<int>(i) == guide.currentStep && check.lintFilter)
                findings(check);
            for (const auto& question : check.questions)
                printSkippedReplies(question);
            auto& before = m_checks[check.id];
            const bool newWord = begun && (check.verdict == lab::ExerciseVerdict::Unknown || step.moves) &&
                check.text != before.second && !check.text.empty();
            if (check.verdict != before.first || newWord) {
                const auto end = check.text.find('\n');
                terminal::line("  " + std::string(verdictMark(check.verdict)) + " " + check.title +
                    (check.text.empty() ? "" : ": " + check.text.substr(0, end)));
                if (end != std::string::npos)
                    terminal::lines("    - ", check.text.substr(end + 1));
            }
            before = {check.verdict, check.text};
        }
        if (static_cast<int>(i) == guide.currentStep)
            moves(step);
        for (const auto& question : step.predictions) {
            if (!question.actualAnswer.empty() && m_comparedPredictions.insert(question.id).second)
                terminal::line("    " + question.name + ": " + question.answerText(question.actualAnswer) + ". " +
                    question.predictionVerdict());
        }
    }
}

/// Prints the wrong choices that were followed by another choice on the same line.
void Progress::printSkippedReplies(const lab::GuideQuestionView& question)
{
    const auto& replies = question.earlierReplies;
    const auto count = question.answer.empty() ? 0 : replies.size() + 1;
    for (auto i = std::exchange(m_replyCounts[question.id], count); i < replies.size(); ++i)
        if (replies[i].isWrong)
            terminal::line("  ✖ " + question.displayText(replies[i].choice) + ": " + replies[i].feedback);
}

void Progress::moves(const lab::StepView& step)
{
    if (!step.moves)
        return;
    if (m_moves.empty() && !step.playButtonText.empty())
        terminal::line(
            "    Enter “play” for “" + step.playButtonText + "”, “hint” for a hint, “again” to begin again.");
    if (std::exchange(m_moves, step.moves->text) != step.moves->text)
        terminal::line("    " + step.moves->text);
    if (std::exchange(m_again, step.retryInstructions) != step.retryInstructions && !step.retryInstructions.empty())
        terminal::line("    Enter “again” to begin with a fresh cluster.");
}

/// Those that have come; what is mended is not said again.
void Progress::findings(const lab::CheckView& check)
{
    for (const auto& one : check.findings) {
        if (!std::ranges::contains(m_findings, one))
            terminal::line("    ! " + one.message + "  (" + formatSettingLocation(one.node, one.file, one.line) + ")");
    }
    if (m_findings.size() > check.findings.size() && !check.findings.empty())
        terminal::line("    Linter findings left: " + std::to_string(check.findings.size()));
    m_findings = check.findings;
}

/// The table, a line a round as soon as it is decided.
void Progress::rounds(const lab::StepView& step)
{
    const auto printed = std::exchange(m_trials[step.id], step.trials);
    for (auto trial = std::ranges::mismatch(step.trials, printed).in1; trial != step.trials.end(); ++trial)
        terminal::line(
            trial->finding.empty() ? "    ✔ " + trial->title : "    ✖ " + trial->title + ": " + trial->finding);
    for (const auto& round : step.rounds) {
        auto& before = m_rounds[step.id + "/" + round.name];
        if (round.verdict != before && round.verdict != lab::ExerciseVerdict::Unknown)
            terminal::line("  " + progress_detail::lineOf(round, step.rounds));
        before = round.verdict;
    }
}

void Progress::liveLine(const lab::GuideView& guide)
{
    std::string text = "◷ " + clock();
    if (!guide.ready) {
        text += "  waiting until " + guide.waitingFor;
    } else if (guide.currentStep >= 0) {
        const auto& step = guide.steps[static_cast<std::size_t>(guide.currentStep)];
        text += "  " + step.title;
        for (const auto& round : step.rounds)
            text += " " + std::string(round.running ? "◷" : verdictMark(round.verdict));
        for (const auto& check : step.checks) {
            if (!check.round.empty())
                continue;
            text += "  " + std::string(verdictMark(check.verdict)) + " " + check.title;
            if (check.running && check.windowTo > Duration::zero())
                text += " " + progress_detail::whole(check.elapsed) + " of " + progress_detail::whole(check.windowTo);
        }
    } else if (guide.isCluster) {
        text += "  the cluster is running";
    } else {
        text += "  waiting for the last checks";
    }
    terminal::status(text);
}

void Progress::end()
{
    const auto guide = m_session->runner().view();
    update();
    if (guide.isCluster)
        return terminal::line("");
    terminal::line("");
    for (std::size_t i = 0; i < guide.steps.size(); ++i) {
        terminal::line(
            std::to_string(i + 1) + " " + guide.steps[i].title + (guide.steps[i].solved ? " (solved by the lab)" : ""));
        for (const auto& round : guide.steps[i].rounds)
            terminal::line("  " + progress_detail::lineOf(round, guide.steps[i].rounds));
        for (const auto& check : guide.steps[i].checks)
            if (check.round.empty())
                terminal::line("  " + std::string(verdictMark(check.verdict)) + " " + check.title +
                    (check.text.empty() ? "" : ": " + check.text));
    }
    if (guide.finished)
        terminal::lines("", progress_detail::laidOut(guide.finishText, progress_detail::textColumns()));
    terminal::line("Score " + std::to_string(guide.score) + " of " + std::to_string(guide.scoreMax));
}

} // namespace halab::app
