// Servers that an operator runs, on their way elsewhere: with the files that it would write, and without the flags that
// it adds by itself.

#include "deploy/sources/source.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::deploy {

Deployment withoutOperator(const Deployment& deployment, bool isForChart)
{
    Deployment out = deployment;
    for (Server& server : out.servers) {
        if (!server.isOperated)
            continue;
        // Nobody wrote them down: they stand where the resource does.
        std::erase_if(server.flags,
            [&](const Flag& flag) { return flag.value.place == server.place && flag.name != "config.file"; });
        if (!server.made.empty())
            server.files = server.made;
        for (File& file : server.files) // a chart lays them over its own again
            if (isForChart && !file.document.source.empty())
                file.document = makeDocument(file.document.source, file.document.place);
    }
    return out;
}

} // namespace halab::deploy
