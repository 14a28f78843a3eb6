#include "gui/kit/platform/programs.h"

namespace halab::app {

void runAnotherWindow(const QStringList& /*arguments*/, QObject* /*owner*/,
    const std::function<void(bool isDone, const QString& complaint)>& ended)
{
    ended(false, QStringLiteral("a browser starts no programs")); // Not reached: callers check Capability::Programs.
}

} // namespace halab::app
