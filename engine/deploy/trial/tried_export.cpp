#include "deploy/trial/tried_export.h"

#include "base/words.h"
#include "deploy/sources/source.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::deploy {

Export tried(Export what, const TrialProgress& progress)
{
    std::map<std::string, std::string> texts;
    for (const WrittenFile& file : what.files)
        texts[file.path] = textOf(file.lines);
    Deployment deployment = readDeployment(std::move(texts)).deployment;
    std::size_t count = 0;
    for (Server& server : deployment.servers) {
        count += server.prometheus || server.alertmanager ? 1 : 0;
        if (!server.version && server.image.empty()) // the packages of Debian 13
            server.version = server.kind == Kind::Prometheus ? Version{.major = 2, .minor = 53} : Version{.minor = 28};
    }
    auto outcomes = count == what.serverCount
        ? runTrial(deployment, what.trial, progress)
        : notTriedAtAll(what.trial,
              filled(Words::tr("HA Lab finds %1 of the %2 servers when it reads these files back."),
                  {std::to_string(count), std::to_string(what.serverCount)}));
    setOutcomes(what, std::move(outcomes));
    return what;
}

} // namespace halab::deploy
