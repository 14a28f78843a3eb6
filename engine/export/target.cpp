#include "export/target.h"

#include "base/text.h"
#include "base/words.h"
#include "check/linter.h"
#include "deploy/secrets.h"
#include "deploy/sources/source.h"
#include "export/plan.h"
#include "export/writers.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace halab::deploy {

const WrittenFile* Export::file(std::string_view path) const
{
    const auto found = std::ranges::find(files, path, &WrittenFile::path);
    return found == files.end() ? nullptr : &*found;
}

std::string changesOf(const WrittenFile& file)
{
    if (file.isNew)
        return Words::tr("new");
    const auto count = [&](Line::Origin origin) { return std::ranges::count(file.lines, origin, &Line::origin); };
    const auto added = count(Line::Origin::Added), changed = count(Line::Origin::Changed);
    if (added == 0 && changed == 0)
        return Words::tr("unchanged");
    std::string out = added == 0 ? "" : halab::filled(Words::tr("%1 added"), {std::to_string(added)});
    if (changed > 0)
        out += (out.empty() ? "" : ", ") + halab::filled(Words::tr("%1 changed"), {std::to_string(changed)});
    return out;
}

namespace {

std::vector<lint::Finding> check(const Export& what)
{
    std::map<std::string, std::string> texts;
    for (const WrittenFile& file : what.files)
        texts[file.path] = textOf(file.lines);
    return lint::check(readDeployment(std::move(texts)));
}

/// Adds the promises of the verification steps, and those that follow from the number of servers.
void addPromises(const Plan& plan, Export& out)
{
    auto& promises = out.trial.promises;
    for (const Proof& proof : out.proofs)
        if (proof.promise)
            promises.insert(*proof.promise);
    if (!plan.prometheus.empty())
        promises.insert(Promise::Scrapes);
    if (!plan.alertmanager.empty())
        promises.insert(Promise::TestAlert);
    if (!out.trial.stopAlert.empty())
        promises.insert(Promise::PrometheusStops);
    if (plan.alertmanager.size() > 1)
        promises.insert(Promise::AlertmanagerStops);
    if (!plan.prometheus.empty() && !plan.alertmanager.empty())
        promises.insert(Promise::Heartbeat);
}

/// Returns an error if a known secret appears in the exported files. Ignores the URLs that the user gave for this
/// export.
Status verifyNoSecrets(const Export& written, const Plan& plan)
{
    const auto secrets = plan.redactor.secrets();
    for (const WrittenFile& file : written.files) {
        auto text = textOf(file.lines);
        for (const std::string& url : {plan.answers->notifications, plan.answers->heartbeat})
            if (!url.empty())
                replaceAll(text, url, " ");
        HALAB_TRY(secrets.verifyAbsent(text, file.path));
    }
    return {};
}

} // namespace

std::span<const Target> targets()
{
    static constexpr std::array<Target, 7> all{{
        {"docker", Words::marked("docker run commands"), false, writeDocker},
        {"compose", Words::marked("one machine"), false, writeCompose},
        {"compose-two-machines", Words::marked("two machines"), true, writeComposeTwoMachines},
        {"debian", Words::marked("packages and systemd"), true, writeDebian},
        {"kubernetes", Words::marked("plain manifests"), false, writeKubernetes},
        {"operator", "prometheus-operator", false, writeOperator},
        {"helm", "kube-prometheus-stack", false, writeHelm},
    }};
    return all;
}

const Target* targetNamed(std::string_view name)
{
    const auto found = std::ranges::find(targets(), name, &Target::name);
    return found == targets().end() ? nullptr : &*found;
}

Result<Export> exportDeployment(const Deployment& deployment, const Target& target, const Answers& answers)
{
    if (!target.asksForMachines && !answers.machines.empty())
        return fail(ErrorKind::InvalidInput,
            "the target " + std::string(target.name) + " does not need machine addresses; leave them out");
    const bool isOperated = std::ranges::any_of(deployment.servers, &Server::isOperated);
    auto source = isOperated ? withoutOperator(deployment, target.name == "helm") : deployment;
    auto redactor = makeRedactor(source,
        {.scope = redact::Scope::Recognized,
            .comments = redact::Comments::Redact,
            .placeholder = std::string(replaceMe)});
    const auto secretFlags = redactFlags(source, redactor);
    const auto plan = makePlan(source, mannerOf(target), answers, std::move(redactor));
    HALAB_TRY(plan);
    Export out;
    out.leftOut = plan->leftOut;
    out.secrets = plan->secrets;
    out.secrets.insert(out.secrets.end(), secretFlags.begin(), secretFlags.end());
    out.changed = plan->changed;
    out.serverCount = plan->prometheus.size() + plan->alertmanager.size();
    out.trial = {.promises = {Promise::Start},
        .stopAlert = plan->stopAlert,
        .severity = plan->severity,
        .heartbeatAlert = plan->heartbeatAlert};
    target.write(*plan, out);
    tellSeats(target, *plan, out);
    addPromises(*plan, out);
    out.findings = check(out);
    addReadme(target, *plan, out);
    HALAB_TRY(verifyNoSecrets(out, *plan));
    std::ranges::sort(out.files, {}, &WrittenFile::path);
    return out;
}

} // namespace halab::deploy
