// The predicate `answer`, which asks the student a question. Its forms are {id, ask, choices, is, instead, wrong,
// truth, was …}, {id, ask, choices, all_of, places …}, {id, ask, range} and {id, ask, line}.

#include "host/vocabulary.h"
#include "lab/evidence/given_answers.h"
#include "lab/loading/loading.h"
#include "lab/predicates/table.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <iterator>

namespace halab::lab {

namespace {

void readAnswerRange(MapReader& fields, Question& question, Reading& reading)
{
    const auto* range = fields.optional("range");
    if (!range)
        return;
    if (range->kind != yaml::Node::Kind::Sequence || range->items.size() != 2)
        return reading.complain(*range, "“range” of an “answer” predicate must be two numbers: [0, 10]");
    readNumber(range->items[0], "the lower end of the range", reading, question.min);
    readNumber(range->items[1], "the upper end of the range", reading, question.max);
    if (question.min >= question.max)
        reading.complain(*range, "the range of an answer must go from a smaller to a larger number");
}

/// Parses a question's `truth`, which defines the observed outcome that a prediction is later compared with.
void readPredictionTruth(const yaml::Node& node, PredictionOutcome& out, Reading& reading)
{
    using K = PredictionOutcome::Kind;
    MapReader fields(node, "“truth”", reading);
    std::string check;
    if (fields.string("time", check))
        out = {.kind = K::Time, .checks = {check}, .choice = {}};
    if (fields.string("apart", check))
        out = {.kind = K::Interval, .checks = {check}, .choice = {}};
    if (fields.strings("count", out.checks))
        out.kind = K::Count;
    if (fields.string("choice", out.choice)) {
        out.kind = K::Choice;
        fields.required("check");
    }
    if (fields.string("check", check))
        out.checks = {check};
    fields.finish();
    int kinds = 0;
    for (const auto* const key : {"time", "apart", "count", "choice"})
        kinds += node.find(key) ? 1 : 0;
    if (node.kind == yaml::Node::Kind::Map && (kinds != 1 || (node.find("check") && out.kind != K::Choice)))
        reading.complain(node,
            "“truth” must have one of these: “time” or “apart” with a check, “count” with checks, or “choice” with the "
            "“check” that proves it");
}

/// Parses a question's `places: {CHOICE: {at, file, path}}`, which maps each answer choice to a configuration setting.
/// `at` names the node. Without `file`, the choice refers to the node's flags.
void readChoiceLocations(const yaml::Node& map, Question& question, Reading& reading)
{
    if (map.kind != yaml::Node::Kind::Map)
        return reading.complain(map, "“places” must be a map of choices and their places: {at, file, path}");
    for (const auto& [choice, location] : map.members) {
        MapReader fields(location, "the place of “" + choice.scalar + "”", reading);
        auto& out = question.choiceLocations[choice.scalar];
        fields.requiredString("at", out.node);
        if (fields.string("file", out.file))
            fields.required("path");
        fields.string("path", out.path);
        fields.finish();
        if (!std::ranges::contains(question.choices, choice.scalar))
            reading.complain(choice, "“" + choice.scalar + "” has a place, but is not one of the choices");
    }
}

/// Expands a variable reference such as "{{cause}}" to all possible values of the variable. Any other text is returned
/// as the only element.
std::vector<std::string> possibleValuesOf(const std::string& text, const Reading& reading)
{
    const bool isVariable = text.starts_with("{{") && text.ends_with("}}");
    const auto pool = isVariable ? reading.pools.find(text.substr(2, text.size() - 4)) : reading.pools.end();
    return pool == reading.pools.end() ? std::vector{text} : pool->second;
}

/// Parses `choices`: a list of texts, or a map from ids to texts.
void readChoices(MapReader& fields, Question& question, Reading& reading)
{
    const auto* list = fields.optional("choices");
    if (!list || list->kind != yaml::Node::Kind::Map) {
        fields.strings("choices", question.choices);
        fields.areShown("choices");
        return;
    }
    for (const auto& [id, text] : list->members) {
        if (question.choiceTexts.contains(id.scalar))
            reading.complain(id, "the choice “" + id.scalar + "” appears twice");
        question.choices.push_back(id.scalar);
        readText(text, "the choice “" + id.scalar + "”", reading, question.choiceTexts[id.scalar]);
    }
}

/// Parses `was: {TEXT: ID}`, which maps answers that were saved as text to the ids of their choices.
void readLegacyChoiceTexts(const yaml::Node& map, Question& question, Reading& reading)
{
    if (map.kind != yaml::Node::Kind::Map)
        return reading.complain(map, "“was” must be a map of earlier texts and the ids of their choices");
    for (const auto& [text, id] : map.members) {
        question.legacyChoiceIds[text.scalar] = id.scalar;
        if (!question.choiceTexts.contains(id.scalar))
            reading.complain(id, "“" + id.scalar + "” is not the id of a choice");
    }
}

/// Checks that each wrong choice has feedback. Also checks that the accepted answers, a prediction's actual outcome
/// (`truth`) and all feedback refer to existing choices.
void validateChoices(const yaml::Node& node, const Question& question, Reading& reading)
{
    const auto isChoice = [&](const std::string& text) { return std::ranges::contains(question.choices, text); };
    for (const auto& right : question.correctChoices) {
        for (const auto& value : possibleValuesOf(right, reading)) {
            if (!isChoice(value))
                reading.complain(node, "the right answer “" + value + "” is not one of the choices");
        }
    }
    if (!question.choices.empty() && question.correctChoices.empty())
        reading.complain(node, "an “answer” predicate with choices needs “is”, “one_of” or “all_of”");
    for (const auto& choice : question.choices) {
        const bool right = std::ranges::any_of(question.correctChoices, [&](const std::string& candidate) {
            return possibleValuesOf(candidate, reading) == std::vector{choice}; // right for every seed
        });
        if (!right && !question.correctChoices.empty() && !question.wrongChoiceFeedback.contains(choice))
            reading.complain(node, "the wrong choice “" + choice + "” has no feedback (key “wrong”)");
    }
    for (const auto& trueChoice : possibleValuesOf(question.outcome.choice, reading)) {
        if (!trueChoice.empty() && !isChoice(trueChoice))
            reading.complain(*node.find("truth"), "the true answer “" + trueChoice + "” is not one of the choices");
    }
    for (const auto& [choice, feedback] : question.wrongChoiceFeedback) {
        if (!isChoice(choice))
            reading.complain(node, "there is feedback for “" + choice + "”, which is not one of the choices");
    }
}

/// A choice of a multiple-choice question. It replaces the default correct answer while the condition `when` is true.
struct ConditionalAnswer {
    std::string choice;
    PredicatePtr when;
};

/// Parses a question's `instead: {CHOICE: CONDITION}` map. Each choice replaces the default correct answer when its
/// condition holds.
std::vector<ConditionalAnswer> readConditionalAnswers(const yaml::Node& map, const Question& question, Reading& reading)
{
    std::vector<ConditionalAnswer> out;
    if (map.kind != yaml::Node::Kind::Map || question.requiresAllCorrect)
        reading.complain(map, "“instead” must be a map of choices and their conditions, beside “is” or “one_of”");
    for (const auto& [choice, condition] : map.members) {
        if (!std::ranges::contains(question.choices, choice.scalar))
            reading.complain(choice, "“" + choice.scalar + "” has a condition, but is not one of the choices");
        if (auto when = loading::predicateAlone(condition, reading))
            out.push_back({.choice = choice.scalar, .when = std::move(when)});
    }
    for (const auto& defaultChoice : question.correctChoices) {
        if (std::ranges::contains(question.choices, defaultChoice) &&
            !question.wrongChoiceFeedback.contains(defaultChoice))
            reading.complain(
                map, "with “instead”, the choice “" + defaultChoice + "” can be wrong and needs feedback, too");
    }
    return out;
}

class AnswerPredicate final : public Predicate {
public:
    AnswerPredicate(const yaml::Node& node, Reading& reading)
    {
        MapReader fields(node, "an “answer” predicate", reading);
        fields.requiredString("id", m_question.id);
        fields.requiredText("ask", m_question.prompt);
        readChoices(fields, m_question, reading);
        if (const auto* earlier = fields.optional("was"))
            readLegacyChoiceTexts(*earlier, m_question, reading);
        fields.strings("is", m_question.correctChoices);
        fields.strings("one_of", m_question.correctChoices);
        m_question.requiresAllCorrect = fields.strings("all_of", m_question.correctChoices);
        if (m_question.requiresAllCorrect && (node.find("is") || node.find("one_of") || node.find("truth")))
            reading.complain(*node.find("all_of"), "“all_of” cannot be combined with “is”, “one_of” or “truth”");
        readAnswerRange(fields, m_question, reading);
        fields.boolean("line", m_question.asksForLine);
        if (const auto* wrong = fields.optional("wrong"); wrong && wrong->kind == yaml::Node::Kind::Map) {
            for (const auto& [choice, feedback] : wrong->members)
                readText(feedback, "the feedback to “" + choice.scalar + "”", reading,
                    m_question.wrongChoiceFeedback[choice.scalar]);
        }
        if (const auto* instead = fields.optional("instead"))
            m_conditionalAnswers = readConditionalAnswers(*instead, m_question, reading);
        if (const auto* placesNode = fields.optional("places"))
            readChoiceLocations(*placesNode, m_question, reading);
        if (const auto* truthNode = fields.optional("truth"))
            readPredictionTruth(*truthNode, m_question.outcome, reading);
        fields.finish();

        const bool isNumber = m_question.max > m_question.min;
        if (int(isNumber) + int(!m_question.choices.empty()) + int(m_question.asksForLine) != 1)
            reading.complain(node, "an “answer” predicate needs either “choices” or a “range”");
        const auto kind = m_question.outcome.kind;
        if (kind != PredictionOutcome::Kind::None && (kind == PredictionOutcome::Kind::Choice) == isNumber)
            reading.complain(*node.find("truth"),
                isNumber ? "the “truth” about a number must be “time”, “apart” or “count”"
                         : "the “truth” about a choice must be “choice”");
        validateChoices(node, m_question, reading);
    }

    const Question* question() const override { return &m_question; }

    std::vector<std::string> referencedNodes() const override
    {
        std::vector<std::string> out;
        out.reserve(m_question.choiceLocations.size());
        for (const auto& [choice, location] : m_question.choiceLocations)
            out.push_back(location.node);
        for (const auto& conditional : m_conditionalAnswers)
            std::ranges::copy(conditional.when->referencedNodes(), std::back_inserter(out));
        return out;
    }

    /// Evaluates the student's latest answer. The result is unknown until there is one.
    PredicateResult evaluate(const EvidenceScope& /*scope*/, Evidence& evidence) const override
    {
        if (m_question.requiresAllCorrect)
            return evaluateAllOf(evidence);
        // Evaluate the conditions even before there is an answer, so that the nodes have been polled by then.
        const auto conditional = std::ranges::find_if(m_conditionalAnswers, [&](const ConditionalAnswer& candidate) {
            return candidate.when->evaluate({}, evidence).truth == Truth::True;
        });
        const auto* event =
            evidence.events().last(kind::answerGiven, [&](const Event& e) { return field::id(e) == m_question.id; });
        if (!event)
            return PredicateResult::unknown();
        const auto value = field::value(*event);
        const bool isRight = conditional == m_conditionalAnswers.end() ? isRightAnswer(m_question, value, evidence)
                                                                       : value == conditional->choice;
        PredicateResult out = isRight ? PredicateResult::yes(event->at) : PredicateResult::no();
        out.at = event->at;
        out.templateValues["answer"] = value;
        return out;
    }

private:
    /// Evaluates an `all_of` question, for which the student must submit every correct choice. The result is false if
    /// the latest answer is wrong. Otherwise it is true once all correct choices are submitted, and unknown until then.
    PredicateResult evaluateAllOf(const Evidence& evidence) const
    {
        const auto given = givenAnswers(m_question, evidence);
        if (given.lastAnsweredAt == zeroTime)
            return PredicateResult::unknown();
        PredicateResult out;
        if (!given.isLastRight)
            out = PredicateResult::no();
        else if (given.hasAllRightAnswers(m_question))
            out = PredicateResult::yes(given.lastAnsweredAt);
        out.at = given.lastAnsweredAt;
        out.templateValues["answer"] = given.last;
        return out;
    }

    Question m_question;
    std::vector<ConditionalAnswer> m_conditionalAnswers;
};

} // namespace

const PredicateKind answerPredicate{"answer", readPredicate<AnswerPredicate>};

} // namespace halab::lab
