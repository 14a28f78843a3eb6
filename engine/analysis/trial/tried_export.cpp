#include "analysis/trial/tried_export.h"

#include "base/words.h"
#include "deploy/sources/source.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::deploy {

namespace tried_export_detail {

TrialSteps readBack(const Export& what, const TrialProgress& progress)
{
    std::map<std::string, std::string> texts;
    for (const WrittenFile& file : what.files)
        texts[file.path] = textOf(file.lines);
    Deployment deployment = readDeployment(std::move(texts)).deployment;
    std::size_t count = 0;
    for (Server& server : deployment.servers) {
        count += server.prometheus || server.alertmanager ? 1 : 0;
        if (!server.version && server.image.empty()) // Assume the packages of Debian 13.
            server.version = server.kind == Kind::Prometheus ? Version{.major = 2, .minor = 53} : Version{.minor = 28};
    }
    if (count == what.serverCount)
        return beginTrial(deployment, what.trial, progress);
    const auto why = filled(Words::tr("HA Lab finds %1 of the %2 servers when it reads these files back."),
        {std::to_string(count), std::to_string(what.serverCount)});
    return [plan = what.trial, why] { return notTriedAtAll(plan, why); };
}

} // namespace tried_export_detail

std::function<std::optional<Export>()> triedInSteps(Export what, TrialProgress progress)
{
    return [what = std::move(what), progress = std::move(progress),
               steps = TrialSteps()]() mutable -> std::optional<Export> {
        if (!steps)
            steps = tried_export_detail::readBack(what, progress);
        auto outcomes = steps();
        if (!outcomes)
            return std::nullopt;
        setOutcomes(what, std::move(*outcomes));
        return std::move(what);
    };
}

Export tried(Export what, const TrialProgress& progress)
{
    for (const auto step = triedInSteps(std::move(what), progress);;)
        if (auto out = step())
            return std::move(*out);
}

} // namespace halab::deploy
