#pragma once

// Saves recordings and their reports to files that the user chooses.

#include <QByteArray>
#include <QString>

class QWidget;

namespace halab::app {

inline constexpr char recordingExtension[] = ".halab";

/// Returns true if the file's first bytes identify it as a recording, regardless of its name.
bool isRecordingFile(const QString& path);

/// Asks for a path and writes `recordingBytes` there atomically. The lab's `title` determines the suggested file name.
void saveRecording(const QByteArray& recordingBytes, const QString& title, QWidget* window);
/// Asks for a path and saves the recording's report as PDF or HTML. A separate process renders it if possible, and the
/// user is notified when it is done.
void saveReport(const QByteArray& recordingBytes, const QString& title, QWidget* window);
/// Saves the recording's report to `path` as PDF or HTML. Asks for confirmation first if a PDF would contain characters
/// that no available font can print.
void saveReportTo(const QString& path, const QByteArray& recordingBytes, QWidget* window);

} // namespace halab::app
