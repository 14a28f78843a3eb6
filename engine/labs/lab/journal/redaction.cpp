#include "lab/journal/redaction.h"

#include "base/ascii.h"
#include "base/i18n.h"

#include <utility>

namespace halab::lab::journal {

namespace {

void redactCommand(LabCommand& command, redact::Redactor& redactor)
{
    const auto name = command.node + ":" + command.file;
    command.text = command.path.empty() ? redactor.redactFile(name, command.text)
                                        : redactor.redactValue(name, command.path, command.text);
    for (auto& [flag, values] : command.flags)
        for (auto& value : values)
            value = redactor.redactValue(command.node, flag, value);
}

void redactInput(CommandInput& input, redact::Redactor& redactor) { redactCommand(input.command, redactor); }

void redactInput(HttpRequestInput& input, redact::Redactor& redactor)
{
    auto& request = input.request;
    const auto name = input.node + request.path;
    http::Headers safeHeaders;
    for (const auto& [header, value] : request.headers.all()) {
        if (equalIgnoringCase(header, "Content-Type"))
            safeHeaders.add(header, value);
        else
            redactor.addRemoval(name, header);
    }
    request.headers = std::move(safeHeaders);
    request.query = redactor.redactValue(name, {}, request.query);
    const bool isJson = request.body.starts_with('{') || request.body.starts_with('[');
    request.body = isJson ? redactor.redactFile(name, request.body) : redactor.redactValue(name, {}, request.body);
}

void redactInput(FireAlertInput& input, redact::Redactor& redactor)
{
    for (auto& [label, value] : input.alert.labels)
        value = redactor.redactValue(I18n::tr("an alert"), label, value);
}

void redactInput(RedesignInput& input, redact::Redactor& redactor)
{
    input.change.matchers = redactor.redactValue(input.change.to, {}, input.change.matchers);
    for (auto& [key, value] : input.change.values)
        value = redactor.redactValue(input.change.name, {}, value);
}

void redactInput(AnswerInput& input, redact::Redactor& redactor)
{
    input.value = redactor.redactValue(input.question, {}, input.value);
}

/// Does nothing. Input types without their own overload hold only names and numbers, so they have no secrets to redact.
template <class Input> void redactInput(Input& /*input*/, redact::Redactor& /*redactor*/) { }

} // namespace

void redactJournal(Journal& journal, redact::Redactor& redactor)
{
    for (auto& entry : journal.entries)
        std::visit([&](auto& input) { redactInput(input, redactor); }, entry.input);
    for (auto& step : journal.resume.steps) {
        for (auto& edit : step.edits)
            redactCommand(edit, redactor);
        for (auto& [question, answer] : step.answers)
            answer = redactor.redactValue(question, {}, answer);
    }
}

} // namespace halab::lab::journal
