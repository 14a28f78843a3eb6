// The predicate `answer`, which asks the student a question. Its forms are {id, ask, choices, is, instead, wrong,
// truth, was …}, {id, ask, choices, all_of, places …} and {id, ask, range}.

#include "host/vocabulary.h"
#include "lab/evidence/given_answers.h"
#include "lab/loading/loading.h"
#include "lab/predicates/table.h"

#include <algorithm>
#include <iterator>

namespace halab::lab {

namespace answer_detail {

void range(MapReader& fields, Question& question, Reading& reading)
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

/// Parses `readPredictionTruth`, which defines the observed outcome that a prediction is later compared with.
void truth(const yaml::Node& n, LaterTruth& out, Reading& reading)
{
    using K = LaterTruth::Kind;
    MapReader fields(n, "“truth”", reading);
    std::string check;
    if (fields.string("time", check))
        out = {.kind = K::Time, .checks = {check}, .choice = {}};
    if (fields.string("apart", check))
        out = {.kind = K::Apart, .checks = {check}, .choice = {}};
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
        kinds += n.find(key) ? 1 : 0;
    if (n.kind == yaml::Node::Kind::Map && (kinds != 1 || (n.find("check") && out.kind != K::Choice)))
        reading.complain(n,
            "“truth” must have one of these: “time” or “apart” with a check, “count” with checks, or “choice” with the "
            "“check” that proves it");
}

/// Parses `places: {CHOICE: {at, file, path}}`. `{at}` alone refers to a node's flags.
void places(const yaml::Node& map, Question& question, Reading& reading)
{
    if (map.kind != yaml::Node::Kind::Map)
        return reading.complain(map, "“places” must be a map of choices and their places: {at, file, path}");
    for (const auto& [choice, place] : map.members) {
        MapReader fields(place, "the place of “" + choice.scalar + "”", reading);
        auto& out = question.places[choice.scalar];
        fields.required("at");
        fields.string("at", out.node);
        if (fields.string("file", out.file))
            fields.required("path");
        fields.string("path", out.path);
        fields.finish();
        if (std::ranges::find(question.choices, choice.scalar) == question.choices.end())
            reading.complain(choice, "“" + choice.scalar + "” has a place, but is not one of the choices");
    }
}

/// Returns the pool of a variable reference such as "{{cause}}", or just `text` if it is not one.
std::vector<std::string> valuesOf(const std::string& text, const Reading& reading)
{
    const bool isVariable = text.starts_with("{{") && text.ends_with("}}");
    const auto pool = isVariable ? reading.pools.find(text.substr(2, text.size() - 4)) : reading.pools.end();
    return pool == reading.pools.end() ? std::vector{text} : pool->second;
}

/// Parses `choices`: a list of texts, or a map from ids to texts.
void choices(MapReader& fields, Question& question, Reading& reading)
{
    const auto* list = fields.optional("choices");
    if (!list || list->kind != yaml::Node::Kind::Map) {
        fields.strings("choices", question.choices);
        fields.areShown("choices");
        return;
    }
    for (const auto& [id, text] : list->members) {
        if (question.texts.contains(id.scalar))
            reading.complain(id, "the choice “" + id.scalar + "” appears twice");
        question.choices.push_back(id.scalar);
        readText(text, "the choice “" + id.scalar + "”", reading, question.texts[id.scalar]);
    }
}

/// Parses `was: {TEXT: ID}`, which maps answers that were saved as text to the ids of their choices.
void earlierTexts(const yaml::Node& map, Question& question, Reading& reading)
{
    if (map.kind != yaml::Node::Kind::Map)
        return reading.complain(map, "“was” must be a map of earlier texts and the ids of their choices");
    for (const auto& [text, id] : map.members) {
        question.was[text.scalar] = id.scalar;
        if (!question.texts.contains(id.scalar))
            reading.complain(id, "“" + id.scalar + "” is not the id of a choice");
    }
}

/// Checks that each wrong choice has feedback, and that the right answers, the true answer and all feedback refer to
/// existing choices.
void checkChoices(const yaml::Node& n, const Question& question, Reading& reading)
{
    const auto isChoice = [&](const std::string& text) {
        return std::ranges::find(question.choices, text) != question.choices.end();
    };
    for (const auto& right : question.right) {
        for (const auto& value : valuesOf(right, reading)) {
            if (!isChoice(value))
                reading.complain(n, "the right answer “" + value + "” is not one of the choices");
        }
    }
    if (!question.choices.empty() && question.right.empty())
        reading.complain(n, "an “answer” predicate with choices needs “is”, “one_of” or “all_of”");
    for (const auto& choice : question.choices) {
        const bool right = std::ranges::any_of(question.right, [&](const std::string& one) {
            return valuesOf(one, reading) == std::vector{choice}; // right for every seed
        });
        if (!right && !question.right.empty() && !question.wrong.contains(choice))
            reading.complain(n, "the wrong choice “" + choice + "” has no feedback (key “wrong”)");
    }
    for (const auto& said : valuesOf(question.truth.choice, reading)) {
        if (!said.empty() && !isChoice(said))
            reading.complain(*n.find("truth"), "the true answer “" + said + "” is not one of the choices");
    }
    for (const auto& [choice, say] : question.wrong) {
        if (!isChoice(choice))
            reading.complain(n, "there is feedback for “" + choice + "”, which is not one of the choices");
    }
}

/// A choice that becomes the right answer while `when` holds.
struct OtherAnswer {
    std::string choice;
    PredicatePtr when;
};

/// Parses `instead: {CHOICE: CONDITION}`.
std::vector<OtherAnswer> otherAnswers(const yaml::Node& map, const Question& question, Reading& reading)
{
    std::vector<OtherAnswer> out;
    if (map.kind != yaml::Node::Kind::Map || question.wantsAll)
        reading.complain(map, "“instead” must be a map of choices and their conditions, beside “is” or “one_of”");
    for (const auto& [choice, condition] : map.members) {
        if (std::ranges::find(question.choices, choice.scalar) == question.choices.end())
            reading.complain(choice, "“" + choice.scalar + "” has a condition, but is not one of the choices");
        if (auto when = loading::predicateAlone(condition, reading))
            out.push_back({.choice = choice.scalar, .when = std::move(when)});
    }
    for (const auto& usual : question.right) {
        if (std::ranges::find(question.choices, usual) != question.choices.end() && !question.wrong.contains(usual))
            reading.complain(map, "with “instead”, the choice “" + usual + "” can be wrong and needs feedback, too");
    }
    return out;
}

class Answer final : public Predicate {
public:
    Answer(const yaml::Node& node, Reading& reading)
    {
        MapReader fields(node, "an “answer” predicate", reading);
        fields.required("id");
        fields.string("id", m_question.id);
        fields.required("ask");
        fields.text("ask", m_question.ask);
        choices(fields, m_question, reading);
        if (const auto* earlier = fields.optional("was"))
            earlierTexts(*earlier, m_question, reading);
        fields.strings("is", m_question.right);
        fields.strings("one_of", m_question.right);
        m_question.wantsAll = fields.strings("all_of", m_question.right);
        if (m_question.wantsAll && (node.find("is") || node.find("one_of") || node.find("truth")))
            reading.complain(*node.find("all_of"), "“all_of” cannot be combined with “is”, “one_of” or “truth”");
        range(fields, m_question, reading);
        if (const auto* wrong = fields.optional("wrong"); wrong && wrong->kind == yaml::Node::Kind::Map) {
            for (const auto& [choice, say] : wrong->members)
                readText(say, "the feedback to “" + choice.scalar + "”", reading, m_question.wrong[choice.scalar]);
        }
        if (const auto* instead = fields.optional("instead"))
            m_others = otherAnswers(*instead, m_question, reading);
        if (const auto* where = fields.optional("places"))
            places(*where, m_question, reading);
        if (const auto* later = fields.optional("truth"))
            truth(*later, m_question.truth, reading);
        fields.finish();

        const bool isNumber = m_question.max > m_question.min;
        if (isNumber == !m_question.choices.empty())
            reading.complain(node, "an “answer” predicate needs either “choices” or a “range”");
        const auto kind = m_question.truth.kind;
        if (kind != LaterTruth::Kind::None && (kind == LaterTruth::Kind::Choice) == isNumber)
            reading.complain(*node.find("truth"),
                isNumber ? "the “truth” about a number must be “time”, “apart” or “count”"
                         : "the “truth” about a choice must be “choice”");
        checkChoices(node, m_question, reading);
    }

    const Question* question() const override { return &m_question; }

    std::vector<std::string> names() const override
    {
        std::vector<std::string> out;
        out.reserve(m_question.places.size());
        for (const auto& [choice, place] : m_question.places)
            out.push_back(place.node);
        for (const auto& other : m_others)
            std::ranges::copy(other.when->names(), std::back_inserter(out));
        return out;
    }

    /// Evaluates the student's latest answer. The result is unknown until there is one.
    Finding judge(const Scope& /*scope*/, Evidence& evidence) const override
    {
        if (m_question.wantsAll)
            return judgeAll(evidence);
        // Evaluate the conditions even before there is an answer, so that the nodes have been polled by then.
        const auto other = std::ranges::find_if(
            m_others, [&](const OtherAnswer& one) { return one.when->judge({}, evidence).truth == Truth::True; });
        const auto* event = evidence.events().last(
            kind::answerGiven, [&](const Event& e) { return e.fieldText("id") == m_question.id; });
        if (!event)
            return Finding::unknown();
        const auto value = event->fieldText("value");
        const bool isRight =
            other == m_others.end() ? isRightAnswer(m_question, value, evidence) : value == other->choice;
        Finding out = isRight ? Finding::yes(event->at) : Finding::no();
        out.at = event->at;
        out.facts["answer"] = value;
        return out;
    }

private:
    /// Evaluates an `all_of` question: true once all right choices are given, and false if the latest answer is wrong.
    Finding judgeAll(const Evidence& evidence) const
    {
        const auto given = givenAnswers(m_question, evidence);
        if (given.at == zeroTime)
            return Finding::unknown();
        Finding out;
        if (!given.isLastRight)
            out = Finding::no();
        else if (given.areAll(m_question))
            out = Finding::yes(given.at);
        out.at = given.at;
        out.facts["answer"] = given.last;
        return out;
    }

    Question m_question;
    std::vector<OtherAnswer> m_others;
};

} // namespace answer_detail

const PredicateKind answerPredicate{"answer", readPredicate<answer_detail::Answer>};

} // namespace halab::lab
