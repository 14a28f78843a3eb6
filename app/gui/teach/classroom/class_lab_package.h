#pragma once

#include <QString>

#include <string>

namespace halab::app {

/// A lab packed for sending to students: the files that lab.yaml refers to, without the teacher's notes.
struct ClassLabPackage {
    std::string bytes = {}; ///< Empty if the lab cannot be sent.
    /// If `bytes` is empty, why the lab cannot be sent. Otherwise an optional warning that the teacher must confirm.
    QString problem = {};
};

/// Packs the lab in `folder` and checks its size, its runtimes and whether it contains secrets.
ClassLabPackage packLabForClass(const QString& folder);

} // namespace halab::app
