#pragma once

#include "base/time.h"

#include <QObject>
#include <QString>

namespace halab::app {

class LabController;
class LabOpener;
class RecordingPage;
class WindowPages;

/// Runs as files: saved, opened to be looked at, and told in a report.
class RunFiles : public QObject {
    Q_OBJECT

public:
    RunFiles(LabController& controller, WindowPages& pages, LabOpener& labs);

    /// A run that somebody has saved, to look at. What is wrong with the file is said. `link`: the fragment of the
    /// link that it was made from.
    void open(const QString& path, const QString& link = {});
    void choose();
    void save();
    /// Of the recording that is looked at, or of the lab that runs.
    void report();
    RecordingPage* page() const { return m_page; } ///< null before there was a recording

Q_SIGNALS:
    void linkGoesOn(halab::Duration at); ///< the run of a link is to go on from there

private:
    void goOn(Time moment);
    bool isShown() const;

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    RecordingPage* m_page = nullptr;
};

} // namespace halab::app
