#include "pairing/undo/leftovers.h"

#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "deploy/pair_files.h"
#include "lint/linter.h"

#include <algorithm>
#include <set>

namespace halab::pairing {

namespace {

/// Returns `message` at the place where the user's files now have `location` of the restored ones.
Error locateLeftover(const PairDraft& draft, const SourceLocation& location, std::string message)
{
    const auto restored = draft.original().files.find(location.file);
    return {.kind = ErrorKind::Unsupported,
        .message = std::move(message),
        .file = location.file,
        .line = restored == draft.original().files.end()
            ? location.line
            : edit::followLine(restored->second, draft.text(location.file), location.line)};
}

std::string describeStaleReference(const std::string& address)
{
    return formatText(I18n::tr("%1 is a server that the undo removes. Remove it here, and try again."), {address});
}

Status checkServersAreSingle(const PairDraft& draft)
{
    for (const ServerKind kind : draft.options().kinds) {
        auto members = draft.members(kind);
        std::erase_if(members, [](const PairMember& member) { return member.isNew; });
        if (members.size() > 1)
            return refuseAt(members.back()->location,
                I18n::tr("%1 would be left beside %2. It was added or changed after the patch. "
                         "Take that edit back, and try again."),
                {members.back()->name, members.front()->name});
    }
    return {};
}

std::vector<deploy::SourceValue> listUsedAddresses(const deploy::DeployedServer& server)
{
    std::vector<deploy::SourceValue> out;
    for (const deploy::SourceValue* peer : server.flagsNamed("cluster.peer"))
        out.push_back(*peer);
    if (!server.prometheus)
        return out;
    for (const deploy::ScrapeJob& job : server.prometheus->jobs)
        out.append_range(job.targets.staticTargets);
    for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers)
        out.append_range(entry.targets.staticTargets);
    return out;
}

Status checkAddresses(const PairDraft& draft, const deploy::Deployment& restored)
{
    const auto isRemoved = [&](const deploy::DeployedServer* server) {
        return std::ranges::any_of(
            draft.members(), [&](const PairMember& member) { return member.isNew && member.server == server; });
    };
    for (const deploy::DeployedServer& server : restored.servers) {
        if (server.kind == ServerKind::Other || draft.members(server.kind).empty())
            continue;
        const PairMember from = draft.first(server.kind);
        for (const deploy::SourceValue& address : listUsedAddresses(server))
            if (const auto reached = draft.resolve(from, address.value).servers;
                !reached.empty() && std::ranges::all_of(reached, isRemoved))
                return std::unexpected(locateLeftover(draft, address.location, describeStaleReference(address.value)));
    }
    return {};
}

/// Looks for the names of removed Compose services in what no reader models, such as depends_on and data sources.
Status checkServiceNames(PairDraft& draft, const deploy::Deployment& restored)
{
    for (const PairMember& member : draft.members()) {
        if (!member.isNew || member->syntax != deploy::ServerSyntax::Compose)
            continue;
        const std::string name = member->baseName();
        const auto mention = Regex::compile(R"(^(?:[^#]*(?:[\s"'\[,=@]|//))?\Q)" + name + R"(\E(?:$|[\s"'\],:/]))");
        for (const auto& [file, text] : draft.original().files) {
            if (!mention || !text.contains(name) || deploy::isPairFile(draft.original().files, file))
                continue;
            const auto lines = edit::splitKeepingBreaks(text);
            const auto line = std::ranges::find_if(lines, [&](std::string_view one) { return mention->matches(one); });
            if (line == lines.end())
                continue;
            const SourceLocation location{file, int(line - lines.begin()) + 1};
            if (std::ranges::any_of(restored.servers,
                    [&](const deploy::DeployedServer& server) { return server.location.file == location.file; }))
                return std::unexpected(locateLeftover(draft, location, describeStaleReference(name)));
            const auto message = formatText(I18n::tr("This still names %1, which the undo removes."), {name});
            draft.warn("%1", {locateLeftover(draft, location, message).toString()});
        }
    }
    return {};
}

Status checkForNewErrors(const PairDraft& draft, std::set<std::string> known)
{
    const auto refuseAt = [&](const SourceLocation& location, const std::string& message) {
        return std::unexpected(locateLeftover(draft, location,
            formatText(I18n::tr("The undo would leave an error. Change this first, and try again: %1"), {message})));
    };
    for (const Error& error : draft.original().errors)
        if (!std::ranges::contains(draft.input().errors, error.file, &Error::file))
            return refuseAt({error.file, error.line}, error.message);
    known.merge(listFailedRules(draft.input()));
    for (const lint::CheckFinding& finding : lint::checkDeployment(draft.original()))
        if (finding.severity == lint::Severity::Error && !known.contains(finding.rule) && !isRepairedByPair(finding))
            return refuseAt(finding.location, finding.message + " [" + finding.rule + "]");
    return {};
}

} // namespace

std::set<std::string> listFailedRules(const deploy::DeploymentInput& input)
{
    std::set<std::string> out;
    for (const lint::CheckFinding& finding : lint::checkDeployment(input))
        if (finding.severity == lint::Severity::Error)
            out.insert(finding.rule);
    return out;
}

Status checkForLeftovers(PairDraft& draft, const deploy::Deployment& restored, const std::set<std::string>& oldErrors)
{
    HALAB_TRY(checkServersAreSingle(draft));
    HALAB_TRY(checkAddresses(draft, restored));
    HALAB_TRY(checkServiceNames(draft, restored));
    return checkForNewErrors(draft, oldErrors);
}

} // namespace halab::pairing
