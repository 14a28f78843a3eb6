#include "gui/kit/platform/programs.h"

namespace halab::app {

void runHeadlessInstance(const QStringList& /*arguments*/, QObject* /*owner*/,
    const std::function<void(bool isDone, const QString& complaint)>& onFinished)
{
    // Not reached: callers check Capability::Programs.
    onFinished(false, QStringLiteral("a browser starts no programs"));
}

} // namespace halab::app
