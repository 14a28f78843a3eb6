#pragma once

// Clusters of one's own, as files: the folder that a running one is read from, and the one that somebody saves it to.

#include "base/result.h"

#include <QString>

#include <functional>
#include <map>
#include <memory>
#include <string>

class QWidget;

namespace halab::app {

class TemporaryFolder;

class OwnClusters {
public:
    OwnClusters();
    ~OwnClusters();
    OwnClusters(const OwnClusters&) = delete;
    OwnClusters& operator=(const OwnClusters&) = delete;

    using Files = std::map<std::string, std::string>; ///< of a lab folder, by their paths

    /// Writes the files of a cluster that is about to run. They go with the next one, or with this.
    Result<std::string> layOut(const Files& files);

    /// Asks for a folder, and writes the cluster there as it is now. Nothing of somebody else is written over.
    /// `saved` is called when it is there. `isLeaving`: nobody needs to hear where.
    static void save(const Files& files, QWidget* window, const std::function<void()>& saved, bool isLeaving = false);
    static void saveTo(
        const QString& folder, const Files& files, QWidget* window, const std::function<void()>& saved = [] {},
        bool isLeaving = false);

private:
    std::shared_ptr<TemporaryFolder> m_folder;
};

} // namespace halab::app
