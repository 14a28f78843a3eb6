#pragma once

#include "classroom/kept_class.h"

#include <QLockFile>

#include <memory>
#include <optional>
#include <string>

namespace halab::app {

/// The open class on this machine's disk, beside the settings and for their owner alone: in case the program ends by
/// mistake. It goes when the class is closed.
class ClassCopy {
public:
    static Status save(const std::string& kept);
    static void remove();
    /// What is left of today's class; nothing where nobody had joined it.
    static std::optional<classroom::KeptClass> load(Time now);
    /// Held while the class is open.
    static std::unique_ptr<QLockFile> hold();
    /// The same as load(), unless the program of that class is still running.
    static std::optional<classroom::KeptClass> interrupted();

private:
    static std::string path();
};

} // namespace halab::app
