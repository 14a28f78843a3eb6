#include "alertmanager/silence/rules.h"

#include "alertmanager/records.h"
#include "base/gotext.h"
#include "base/utf8.h"

#include <algorithm>
#include <utility>

namespace halab::alertmanager::silencerules {

namespace {

using Matchers = google::protobuf::RepeatedPtrField<pb::Matcher>;

/// Older versions write one set, in a field of its own.
std::vector<const Matchers*> setsOf(const pb::Silence& silence)
{
    std::vector<const Matchers*> sets;
    for (const auto& set : silence.matcher_sets())
        sets.push_back(&set.matchers());
    if (sets.empty())
        sets.push_back(&silence.matchers());
    return sets;
}

bool sameMatchers(const pb::Silence& a, const pb::Silence& b)
{
    const auto isSame = [](const pb::Matcher& x, const pb::Matcher& y) {
        return x.type() == y.type() && x.name() == y.name() && x.pattern() == y.pattern();
    };
    const auto left = setsOf(a), right = setsOf(b);
    return std::equal(left.begin(), left.end(), right.begin(), right.end(), [&](const auto* x, const auto* y) {
        return std::equal(x->begin(), x->end(), y->begin(), y->end(), isSame);
    });
}

pb::Matcher::Type recordType(model::Matcher::Type type)
{
    switch (type) {
    case model::Matcher::Type::Equal:
        return pb::Matcher::EQUAL;
    case model::Matcher::Type::NotEqual:
        return pb::Matcher::NOT_EQUAL;
    case model::Matcher::Type::Regex:
        return pb::Matcher::REGEXP;
    case model::Matcher::Type::NotRegex:
        return pb::Matcher::NOT_REGEXP;
    }
    return pb::Matcher::EQUAL;
}

} // namespace

std::string matchersText(const pb::Silence& silence)
{
    std::string text;
    for (const auto* set : setsOf(silence)) {
        text += text.empty() ? "{" : " or {";
        const char* between = "";
        for (const auto& matcher : *set) {
            static constexpr const char* operators[] = {"=", "=~", "!=", "!~"};
            const auto type = static_cast<unsigned>(matcher.type());
            text += between + matcher.name() + (type < 4 ? operators[type] : "?") + "\"" + matcher.pattern() + "\"";
            between = ", ";
        }
        text += "}";
    }
    return text;
}

void repeatFirstSet(pb::Silence& silence)
{
    if (!silence.matcher_sets().empty())
        *silence.mutable_matchers() = silence.matcher_sets(0).matchers();
}

bool cleanTexts(pb::Silence& silence)
{
    bool isChanged = false;
    const auto clean = [&isChanged](std::string* text) {
        if (isValidUtf8(*text))
            return;
        std::string out;
        for (std::string_view rest = *text; !rest.empty();) {
            const auto next = decodeUtf8(rest);
            appendUtf8(out, next.valid ? next.value : U'\uFFFD');
            rest.remove_prefix(next.valid ? next.size : 1);
        }
        *text = std::move(out);
        isChanged = true;
    };
    clean(silence.mutable_created_by());
    clean(silence.mutable_comment());
    for (auto& annotation : *silence.mutable_annotations()) {
        clean(annotation.mutable_name());
        clean(annotation.mutable_value());
    }
    const auto cleanSet = [&](auto& matchers) {
        for (auto& matcher : matchers) {
            clean(matcher.mutable_name());
            clean(matcher.mutable_pattern());
        }
    };
    cleanSet(*silence.mutable_matchers());
    for (auto& set : *silence.mutable_matcher_sets())
        cleanSet(*set.mutable_matchers());
    return isChanged;
}

void upgradeComments(pb::Silence& silence)
{
    if (silence.comments().empty())
        return;
    silence.set_comment(silence.comments(0).comment());
    silence.set_created_by(silence.comments(0).author());
    silence.clear_comments();
}

void completeTimes(pb::MeshSilence& mesh)
{
    auto& silence = *mesh.mutable_silence();
    if (!silence.has_starts_at())
        *silence.mutable_starts_at() = zeroTimestamp();
    if (!silence.has_ends_at())
        *silence.mutable_ends_at() = zeroTimestamp();
    if (!silence.has_updated_at())
        *silence.mutable_updated_at() = zeroTimestamp();
    if (!mesh.has_expires_at())
        *mesh.mutable_expires_at() = zeroTimestamp();
}

SilenceState stateOf(const pb::Silence& silence, Time t)
{
    if (t < fromTimestamp(silence.starts_at()))
        return SilenceState::Pending;
    return t > fromTimestamp(silence.ends_at()) ? SilenceState::Expired : SilenceState::Active;
}

bool canUpdate(const pb::Silence& previous, const pb::Silence& next, Time now)
{
    if (!sameMatchers(previous, next))
        return false;
    switch (stateOf(previous, now)) {
    case SilenceState::Active:
        return next.starts_at().seconds() == previous.starts_at().seconds() && fromTimestamp(next.ends_at()) >= now;
    case SilenceState::Pending:
        return fromTimestamp(next.starts_at()) >= now;
    case SilenceState::Expired:
        break;
    }
    return false;
}

Silence compiled(const pb::Silence& stored, std::optional<Error>& flaw)
{
    Silence silence;
    silence.id = stored.id();
    silence.startsAt = fromTimestamp(stored.starts_at());
    silence.endsAt = fromTimestamp(stored.ends_at());
    silence.updatedAt = fromTimestamp(stored.updated_at());
    silence.createdBy = stored.created_by();
    silence.comment = stored.comment();
    flaw.reset();
    bool isFirst = true;
    for (const auto* set : setsOf(stored)) {
        auto& matchers = isFirst ? silence.matchers : silence.furtherSets.emplace_back();
        isFirst = false;
        for (const auto& matcher : *set) {
            if (auto made = compileMatcher(matcher))
                matchers.push_back(std::move(*made));
            else if (!flaw)
                flaw = made.error();
        }
    }
    return silence;
}

pb::Silence record(const Silence& silence)
{
    pb::Silence out;
    out.set_id(silence.id);
    for (const auto& matcher : silence.matchers) {
        auto* added = out.add_matchers();
        added->set_type(recordType(matcher.type()));
        added->set_name(matcher.name());
        added->set_pattern(matcher.value());
    }
    *out.mutable_starts_at() = toTimestamp(silence.startsAt);
    *out.mutable_ends_at() = toTimestamp(silence.endsAt);
    out.set_created_by(silence.createdBy);
    out.set_comment(silence.comment);
    return out;
}

} // namespace halab::alertmanager::silencerules
