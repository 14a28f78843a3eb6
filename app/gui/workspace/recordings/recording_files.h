#pragma once

// Recordings and reports as files of the user's.

#include <QByteArray>
#include <QString>

class QWidget;

namespace halab::app {

inline constexpr char recordingEnding[] = ".halab";

/// By its first bytes, whatever it is called.
bool isRecordingFile(const QString& path);

/// Asks where to, and writes the run there in one step. `title` is the lab's, for the name that is proposed.
void saveRecording(const QByteArray& file, const QString& title, QWidget* window);
/// The same of its report, as PDF or as a web page. Another process draws it, and tells when it is there.
void saveReport(const QByteArray& file, const QString& title, QWidget* window);
void saveReportTo(const QString& path, const QByteArray& file, QWidget* window);

} // namespace halab::app
