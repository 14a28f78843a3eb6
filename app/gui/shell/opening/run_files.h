#pragma once

#include "base/time.h"

#include <QObject>
#include <QString>

namespace halab::app {

class LabController;
class LabOpener;
class RecordingPage;
class WindowPages;

/// Saves runs as recordings and reports, and opens recordings for viewing.
class RunFiles : public QObject {
    Q_OBJECT

public:
    RunFiles(LabController& controller, WindowPages& pages, LabOpener& labs);

    /// Opens a recording, or shows why the file is invalid. `link` is the fragment of the link that produced the
    /// recording, if any.
    void open(const QString& path, const QString& link = {});
    /// Asks for a recording and opens it.
    void choose();
    void save();
    /// Saves a report of the recording that is currently shown. If no recording is shown, saves a report of the running
    /// lab.
    void report();
    /// Returns the page that shows a recording, or nullptr if no recording has been opened yet.
    RecordingPage* page() const { return m_page; }

Q_SIGNALS:
    void pageCreated();
    void fileOpened(const QString& path); ///< Not emitted for a recording that a link has produced.
    /// Asks to continue a run from a share link as a live lab. `at` is where to continue, measured from the start of
    /// the run.
    void continueLinkRequested(halab::Duration at);

private:
    void continueRecordingFrom(Time moment);
    bool isShown() const;

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    RecordingPage* m_page = nullptr;
};

} // namespace halab::app
