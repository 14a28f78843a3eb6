#pragma once

// Lists the serialized fields of each journal type. Each fields() overload calls `io("name", member)` per member, and
// serves both the JSON writer and the JSON reader.

#include "lab/journal/journal.h"

namespace halab::lab::journal {

template <class Io> void fields(Io& io, LinkFaults& link)
{
    io("cut", link.cut);
    io("delay", link.delay);
    io("jitter", link.jitter);
    io("loss", link.loss);
    io("duplication", link.duplication);
}

template <class Io> void fields(Io& io, LabCommand& command)
{
    io("fault", command.fault);
    io("node", command.node);
    io("other", command.otherNode);
    io("link", command.link);
    io("skew", command.duration);
    io("file", command.file);
    io("path", command.path);
    io("text", command.text);
    io("flags", command.flags);
    io("place", command.machineOrZone);
    io("number", command.number);
}

template <class Io> void fields(Io& io, CommandInput& input)
{
    fields(io, input.command);
    io("by", input.by);
}

template <class Io> void fields(Io& io, HttpRequestInput& input)
{
    io("node", input.node);
    io("method", input.request.method);
    io("path", input.request.path);
    io("query", input.request.query);
    io("headers", input.request.headers);
    io("body", input.request.body);
    io("timeout", input.timeout);
}

template <class Io> void fields(Io& io, CancelRequestInput& input) { io("request", input.requestId); }

template <class Io> void fields(Io& io, FireAlertInput& input)
{
    io("nodes", input.alert.nodes);
    io("labels", input.alert.labels);
    io("since", input.alert.age);
    io("lasts", input.alert.duration);
    io("every", input.alert.resendInterval);
}

template <class Io> void fields(Io& io, ResolveAlertInput& input) { io("alert", input.alertId); }

template <class Io> void fields(Io& io, PageOpenedInput& input) { io("what", input.page); }

template <class Io> void fields(Io& io, AnswerInput& input)
{
    io("question", input.question);
    io("value", input.value);
}

template <class Io> void fields(Io& io, ShowHintInput& input) { io("index", input.index); }

template <class Io> void fields(Io& /*io*/, SolveStepInput& /*input*/) { }

template <class Io> void fields(Io& /*io*/, PlayInput& /*input*/) { }

template <class Io> void fields(Io& /*io*/, SkipStepInput& /*input*/) { }

template <class Io> void fields(Io& io, TryForkInput& input) { io("index", input.index); }

template <class Io> void fields(Io& io, AddNodeInput& input)
{
    io("kind", input.kind);
    io("by", input.by);
}

template <class Io> void fields(Io& io, RemoveNodeInput& input)
{
    io("node", input.node);
    io("by", input.by);
}

template <class Io> void fields(Io& io, RedesignInput& input)
{
    io("verb", input.change.verb);
    io("name", input.change.name);
    io("to", input.change.to);
    io("layer", input.change.layer);
    io("matchers", input.change.matchers);
    io("part", input.change.part);
    io("values", input.change.values);
    io("only", input.change.onlyNode);
    io("others", input.change.others);
    io("defaults", input.change.defaultsVersion);
    io("by", input.by);
}

template <class Io> void fields(Io& io, RestoreNodeInput& input)
{
    io("node", input.node);
    io("by", input.by);
}

template <class Io> void fields(Io& io, SavedStep& step)
{
    io("id", step.id);
    io("solved", step.solved);
    io("skipped", step.skipped);
    io("points", step.points);
    io("answers", step.answers);
    io("edits", step.edits);
}

template <class Io> void fields(Io& io, SavedRun& run)
{
    io("timing", run.timing);
    io("seed", run.seed);
    io("steps", run.steps);
    io("hint_cost", run.hintCost);
    io("hints", run.shownHints);
    io("open_edits", run.openEdits);
    io("failed_with_edits", run.hasFailedWithEdits);
    io("edits_include_loads", run.editsIncludeLoads);
    io("earlier_hints", run.earlierAttempts.hintCount);
    io("has_seen_cause", run.earlierAttempts.hasSeenCause);
}

template <class Io> void fields(Io& io, JournalPosition& place)
{
    io("at", place.at);
    io("step", place.step);
    io("event", place.event);
}

template <class Io> void fields(Io& io, Journal& journal)
{
    io("lab", journal.lab);
    io("runtime", journal.runtime);
    io("timing", journal.timing);
    io("seed", journal.seed);
    io("headless", journal.headless);
    io("solve_counts", journal.solvedStepsKeepPoints);
    io("resume", journal.resume);
    io("edits_design", journal.editsDesign);
    io("part", journal.part);
    io("entries", journal.entries);
}

} // namespace halab::lab::journal
