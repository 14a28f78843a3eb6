// What the guide shows of a Runner.

#include "lab/runner/runner.h"

#include "base/hash.h"
#include "base/i18n.h"
#include "host/vocabulary.h"
#include "lab/evidence/given_answers.h"
#include "exercise/vocabulary.h"
#include "lab/runner/step_forms.h"
#include "lab/runner/step_stage.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <iterator>

namespace halab::lab {

namespace runner_view_detail {

/// The lab's seed orders them: a right answer is not known by its place.
std::vector<std::string> shuffled(std::vector<std::string> choices, const std::string& question, std::uint64_t seed)
{
    const auto place = [&](const std::string& choice) { return xxh64(question + '\n' + choice + '\n' + std::to_string(seed)); };
    std::ranges::sort(choices, {}, place);
    return choices;
}

GuideQuestionView questionView(const Question& question, const std::string& name, const Evidence& evidence)
{
    const auto* given = evidence.events().last("answer", [&](const Event& e) { return field::id(e) == question.id; });
    GuideQuestionView out{.id = question.id,
        .prompt = fillText(question.prompt, {}, evidence),
        .choices = question.choiceLocations.empty() ? shuffled(question.choices, question.id, evidence.seed()) : question.choices,
        .min = question.min,
        .max = question.max,
        .answer = given ? field::value(*given) : std::string(),
        .name = name,
        .isTime = question.outcome.kind == PredictionOutcome::Kind::Time || question.outcome.kind == PredictionOutcome::Kind::Interval};
    for (const auto& choice : question.choices) {
        if (const auto& shown = evidence.exercise().shown(question.choiceText(choice)); shown != choice)
            out.displayTexts[choice] = shown;
    }
    for (const auto& [choice, place] : question.choiceLocations)
        out.choiceLocations[choice] = {.node = place.node, .file = place.file, .line = lineOf(place, evidence.exercise())};
    if (question.requiresAllCorrect) {
        auto answers = givenAnswers(question, evidence);
        out.requiresAllCorrect = true;
        out.correctChoices = std::move(answers.right);
        out.wrongChoices = std::move(answers.wrong);
    }
    const auto feedbackOn = [&](const std::string& choice) {
        const auto wrong = question.wrongChoiceFeedback.find(choice);
        return wrong == question.wrongChoiceFeedback.end() ? std::string() : fillText(wrong->second, {}, evidence);
    };
    out.feedback = feedbackOn(out.answer);
    for (const auto& event : evidence.events().of(kind::answerGiven)) {
        if (field::id(event) != question.id)
            continue;
        const auto choice = field::value(event);
        if (out.firstAnswer.empty())
            out.firstAnswer = choice;
        if (question.requiresAllCorrect && &event != given)
            out.earlierReplies.push_back({choice, !isRightAnswer(question, choice, evidence), feedbackOn(choice)});
    }
    return out;
}

std::string translationText(const Exercise& exercise)
{
    if (!exercise.translationFault.empty())
        return formatText(I18n::tr("The translation of this lab has a mistake, so you see the English text: %1"),
            {exercise.translationFault});
    return exercise.translation && exercise.translation->isMachineTranslated
        ? I18n::tr("A language model has translated this lab.")
        : std::string();
}

/// What the solution of a step does without a command in the trace.
std::vector<std::string> untracedCommands(const Step& step)
{
    const auto does = [&](Action::Kind kind) { return std::ranges::count(step.solve, kind, &Action::kind) > 0; };
    std::vector<std::string> out;
    if (does(Action::Kind::AlertPost))
        out.push_back(I18n::tr("Sent a test alert."));
    if (does(Action::Kind::SilencesSave))
        out.push_back(I18n::tr("Saved a copy of the silences."));
    return out;
}

/// Those that keep a check from passing.
std::vector<LintFinding> findingsFor(const LintFilter& wish, const Judge& judge, Evidence& evidence)
{
    std::vector<LintFinding> out;
    const auto* all = judge.verdict() == ExerciseVerdict::Pass ? nullptr : evidence.linted();
    if (all)
        std::ranges::copy_if(*all, std::back_inserter(out), [&](const LintFinding& one) { return wish.matches(one); });
    return out;
}

CheckView checkView(const Judge& judge, const PredictionOutcomes& truths, Evidence& evidence)
{
    const auto& check = judge.check();
    CheckView out;
    out.id = check.id;
    out.title = fillText(check.title, {}, evidence);
    out.verdict = judge.verdict();
    auto message = judge.textNow(evidence);
    out.text = std::move(message.text);
    out.advisesRetry = message.advisesRetry;
    out.points = check.points;
    out.elapsed = judge.elapsed();
    out.windowFrom = check.temporal.from;
    out.windowTo = check.temporal.to;
    out.tolerance = check.temporal.tolerance;
    out.running = judge.isRunning();
    out.deadlineExtension = judge.deadlineExtension();
    if (judge.isSettled())
        out.progress = 1;
    else if (judge.isRunning() && check.temporal.to > Duration::zero())
        out.progress = std::min(1.0, seconds(evidence.now() - judge.anchor().at - out.deadlineExtension) / seconds(check.temporal.to));
    else
        out.progress = judge.progress();
    out.round = check.round;
    if (const auto* wish = check.predicate->lintFilter()) {
        out.lintFilter = *wish;
        out.findings = findingsFor(*wish, judge, evidence);
    }
    out.wrongAnswers = judge.wrongAnswers();
    out.mustHoldThroughout = check.temporal.kind == Temporal::Kind::Always || check.temporal.kind == Temporal::Kind::Never;
    out.remaining = judge.left(evidence.now());
    for (const auto* const question : check.predicate->questions()) {
        out.questions.push_back(questionView(*question, out.title, evidence));
        truths.fill(out.questions.back());
    }
    return out;
}

/// Each prediction of the student goes to the step that has measured the last part of its truth.
void answerPredictions(std::vector<StepView>& steps, const PredictionOutcomes& truths)
{
    const auto place = [&](const GuideQuestionView& question, std::size_t askedIn) {
        const auto* checks = truths.measuredBy(question.id);
        const auto measures = [&](const CheckView& check) { return std::ranges::find(*checks, check.id) != checks->end(); };
        for (auto i = steps.size() - 1; checks && !question.answer.empty() && i > askedIn; --i) {
            if (std::ranges::any_of(steps[i].checks, measures))
                return steps[i].predictions.push_back(question);
        }
    };
    for (std::size_t i = 0; i < steps.size(); ++i) {
        for (const auto& check : steps[i].checks) {
            for (const auto& question : check.questions) {
                if (!steps[i].solved)
                    place(question, i);
            }
        }
    }
}

} // namespace runner_view_detail

StepView Runner::stepView(std::size_t index) const
{
    const auto& progress = m_steps[index];
    const bool isDone = progress.state == StepState::Passed;
    const bool isRestarting = progress.state == StepState::Current && progress.step->kind.judgesEdits &&
        std::ranges::any_of(m_exercise.nodes,
            [this](const NodeSpec& node) { return m_evidence.state(node.name) == NodeState::Stopping; });
    StepView out;
    out.id = progress.step->id;
    out.title = isDone ? progress.title : fillText(progress.step->title, {}, m_evidence);
    out.text = isDone ? progress.text : fillMarkdown(progress.step->text, m_evidence, progress.step->stage.button);
    out.takeaway = progress.takeaway;
    out.continuesCount = continuesPredictedCount(m_exercise, index);
    const bool hasEarlierEvents = progress.attempt.isRepeated() || progress.step->challenge || !progress.step->preparation.empty();
    const bool countsFromAnchor = progress.step->anchor && hasEarlierEvents && !out.continuesCount;
    if (progress.attempt.anchor().set && (countsFromAnchor || startsPredictedCount(m_exercise, index)))
        out.countsFrom = progress.attempt.anchor().at;
    out.kind = progress.step->kind;
    out.topologyOptions = findStepDisplay(*progress.step, m_exercise);
    out.stage = findStepStage(*progress.step, progress.attempt.anchor().event, m_evidence);
    out.playButtonText = m_exercise.shown(progress.step->playTitle);
    out.productionCommand = fillText(progress.step->production, {}, m_evidence);
    out.tryCommand = fillText(progress.step->tryCommand, {}, m_evidence);
    out.tryLook = fillMarkdown(progress.step->tryLook, m_evidence);
    out.browser.text = fillMarkdown(progress.step->browser.text, m_evidence);
    if (const auto& slider = progress.step->slider; slider && runsOn(m_exercise.runtimes, "simulated"))
        out.slider = {.title = fillText(slider->fork.title, {}, m_evidence),
            .description = fillText(slider->fork.say, {}, m_evidence),
            .setting = slider->setting(),
            .values = slider->values,
            .initialIndex = static_cast<int>(slider->start)};
    out.charts = progress.step->charts;
    for (auto& chart : out.charts)
        chart.title = fillText(chart.title, {}, m_evidence);
    out.trials = progress.trials;
    out.state = progress.state;
    out.solved = progress.solved;
    out.earnsNoPoints = progress.earnsNoPoints;
    out.hasFailedAttempt = progress.attempt.failureCount() > 0;
    out.isReplayed = progress.givenBack.has_value();
    out.earned = earned(progress);
    out.mistakes = m_diary.mistakes(index);
    out.commands = m_diary.solutionCommands(index);
    if (progress.solved)
        std::ranges::move(runner_view_detail::untracedCommands(*progress.step), std::back_inserter(out.commands));
    for (const auto& judge : progress.attempt.judges()) {
        out.checks.push_back(runner_view_detail::checkView(judge, m_truths, m_evidence));
        out.checks.back().canExpire = !judge.isRunning() || mayFail(progress);
        out.checks.back().isNewAttempt = progress.attempt.isRepeated();
        out.points += judge.check().points;
        out.checks.back().earned = earned(progress, judge);
        // A time breakdown explains the first notification. A check that expects duplicates is about the later ones.
        const bool expectsDuplicates = judge.check().temporal.min > 1;
        if (const auto sum = progress.attempt.timeBreakdowns().find(judge.check().id); sum != progress.attempt.timeBreakdowns().end() && !expectsDuplicates)
            out.checks.back().latencyParts = sum->second;
        const bool isPlayed = !progress.step->play.empty() && judge.anchor().event > progress.seenSince;
        const bool isTried = isPlayed || m_diary.hasReloaded() || !isUntouched(progress);
        if (judge.verdict() != ExerciseVerdict::Pass && !judge.isDoubtful() && !isTried)
            out.checks.back().text.clear(); // it would explain what nobody has tried
        if (judge.verdict() == ExerciseVerdict::Unknown && !judge.isSettled() && isRestarting)
            out.checks.back().text.clear(); // it would ask for the restart that is under way
        out.checks.back().advisesRetry = out.checks.back().advisesRetry && !out.checks.back().text.empty();
        out.advisesRetry = out.advisesRetry || out.checks.back().advisesRetry;
        out.checks.back().reportsMistake = judge.verdict() != ExerciseVerdict::Pass &&
            !out.checks.back().text.empty() && !judge.hasGenericText() && !judge.reportsProgress();
        out.checks.back().reportsProgress = judge.verdict() == ExerciseVerdict::Unknown &&
            !out.checks.back().text.empty() && judge.reportsProgress();
    }
    out.rounds = progress.rounds.view(out.checks, progress.attempt.judges(), m_evidence);
    if (progress.state == StepState::Current && progress.attempt.phase() == StepAttempt::Phase::Failed && !out.rounds.empty())
        out.retryInstructions = formatText(I18n::tr("Fix the mistake. %1 to start all rounds over.", "%1 is an instruction"),
            {wordAction({.verb = "play", .arguments = {out.id}}, m_exercise)});
    const auto lacksAdvice = [](const Judge& judge) {
        return judge.verdict() == ExerciseVerdict::Fail && judge.hasGenericText() &&
            judge.check().temporal.kind != Temporal::Kind::Once;
    };
    if (progress.state == StepState::Current && progress.step->anchor && progress.step->play.empty() &&
        std::ranges::any_of(progress.attempt.judges(), lacksAdvice) && !out.advisesRetry) {
        out.retryInstructions = wordAction({.verb = "again"}, m_exercise) + '.';
        out.advisesRetry = true;
    }
    if (progress.step->challenge && countsMoves()) {
        out.moves = m_moves->view();
        const auto& made = m_evidence.events().of(kind::move);
        const EventId lastMove = made.empty() ? 0 : made.back().id;
        const bool movedDuringTest = !progress.step->play.empty() && progress.step->anchor && lastMove > progress.attempt.anchor().event;
        const bool isTested = hasFailed() && !progress.attempt.isRetried(lastMove) && !movedDuringTest;
        if (progress.state == StepState::Current && (isLost(progress) || (isTested && m_moves->isOutOfMoves()))) {
            out.advisesRetry = !out.moves->canUndo || isLost(progress);
            out.retryInstructions = out.advisesRetry
                ? formatText(I18n::tr("%1 to begin with a fresh cluster.", "%1 is an instruction"), {wordAction({.verb = "again"}, m_exercise)})
                : formatText(I18n::tr("%1 to try another action.", "%1 is an instruction"), {wordAction({.verb = "undo"}, m_exercise)});
        }
    }
    for (std::size_t i = 0; i < progress.hintsShown.size(); ++i) {
        const auto& hint = progress.step->hints[i];
        const bool timeHasCome = hint.afterAttempts > 0
            ? progress.attempt.failureCount() >= hint.afterAttempts
            : progress.currentSince != zeroTime && m_evidence.now() - progress.currentSince >= hint.after;
        out.hints.push_back({.text = fillMarkdown(hint.say, m_evidence, progress.step->stage.button),
            .cost = hint.cost,
            .available = progress.state == StepState::Current,
            .shown = progress.hintsShown[i],
            .due = progress.state == StepState::Current && timeHasCome && !out.awaitsCluster(),
            .showsLine = hint.showsLine});
    }
    return out;
}

GuideView Runner::view() const
{
    GuideView out;
    out.labId = m_exercise.id;
    out.title = m_exercise.shown(m_exercise.title);
    out.translationNote = runner_view_detail::translationText(m_exercise);
    out.isCluster = m_exercise.isCluster();
    for (std::size_t i = 0; i < m_steps.size(); ++i)
        out.steps.push_back(stepView(i));
    runner_view_detail::answerPredictions(out.steps, m_truths);
    out.hintCost = m_hintCost;
    out.mode = m_isSolving ? LabMode::Solving : LabMode::Student;
    out.part = m_exercise.part;
    out.otherParts = m_exercise.otherParts;
    out.offersExport = m_exercise.offersExport;
    out.obstacles = obstacles();
    if (m_current >= 0 && out.steps[static_cast<std::size_t>(m_current)].advisesRetry) {
        for (auto& obstacle : out.obstacles) // the guide offers only one way back
            obstacle.repairAction.clear();
    }
    out.currentStep = m_current;
    out.formDefaults = formSuggestionsFor(out.currentStep, m_evidence);
    const auto withholdsLine = [](const HintView& hint) { return hint.showsLine && !hint.shown; };
    if (m_current >= 0 && std::ranges::any_of(out.steps[static_cast<std::size_t>(m_current)].hints, withholdsLine))
        out.formDefaults.settings.clear();
    out.score = score();
    out.scoreMax = scoreMax();
    out.passPoints = m_exercise.passPoints;
    out.ready = m_ready;
    out.finished = m_finished;
    out.verdict = m_verdict;
    out.narration = m_narrator.current(m_evidence);
    out.narrationNumber = m_narrator.number();
    if (m_finished) {
        out.finishText = finishText();
        out.card.sentence = fillText(m_exercise.card.sentence, {}, m_evidence);
        out.card.description = fillText(m_exercise.card.description, {}, m_evidence);
        for (const auto& run : m_exercise.card.runs)
            out.card.runs.push_back({.step = int(std::ranges::find(out.steps, run.step, &StepView::id) - out.steps.begin()),
                .title = fillText(run.title, {}, m_evidence)});
        for (const auto& fork : m_exercise.forks)
            out.forks.push_back({.title = fillText(fork.title, {}, m_evidence), .description = fillText(fork.say, {}, m_evidence)});
    }
    if (m_isSettled && !m_ready)
        out.waitingFor = I18n::tr("the first step begins", "waits until");
    if (!m_isSettled) {
        if (const auto node = m_exercise.isCluster() ? whoStarts() : std::string(); !node.empty())
            out.waitingFor = formatText(I18n::tr("%1 answers", "waits until"), {node});
        for (const auto& judge : m_readyJudges) {
            const auto found = judge.check().predicate->evaluate({}, m_evidence);
            if (found.truth == Truth::True)
                continue;
            out.waitingFor = fillText(judge.check().title, {}, m_evidence);
            if (judge.verdict() == ExerciseVerdict::Fail)
                out.waitingFor = formatText(I18n::tr("%1 (this takes longer than expected)", "waits until"), {out.waitingFor});
            break;
        }
    }
    for (std::size_t i = 0; i < m_invariants.size(); ++i) {
        if (isLasting(i))
            out.warnings.push_back(fillText(m_invariants[i].check().say, {}, m_evidence));
    }
    if (m_exercise.incident)
        showIncident(out);
    return out;
}

/// With the moves that have passed a challenge, and what the lab did for the student to find out.
std::string Runner::finishText() const
{
    const auto moves = m_moves && stepPassed(m_steps.back()) ? m_moves->describeWin(m_evidence) : std::string();
    const auto text = moves + fillMarkdown(m_exercise.finishText, m_evidence), secrets = m_diary.secretsText();
    return text + (text.empty() || secrets.empty() ? "" : "\n\n") + secrets;
}

} // namespace halab::lab
