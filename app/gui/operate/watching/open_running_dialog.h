#pragma once

#include "observe/watch/watch_loop.h"

#include <QDialog>

class QCheckBox;
class QLineEdit;
class QPlainTextEdit;

namespace halab::app {

class WrapLabel;

/// Asks for the addresses of the running servers to watch, and for the HTTP client configuration to use.
class OpenRunningDialog : public QDialog {
    Q_OBJECT

public:
    explicit OpenRunningDialog(QWidget* parent = nullptr);

    const observe::WatchOptions& options() const { return m_options; }
    /// Validates the input, remembers the addresses and closes the dialog. If the input is invalid, shows an error and
    /// keeps the dialog open.
    void accept() override;

private:
    Status parseInput();

    QPlainTextEdit* m_addresses;
    /// Input field for the path of an HTTP client configuration file, in the format of --http.config.file.
    QLineEdit* m_httpConfigFile;
    /// Whether to also watch the servers that are discovered through the entered servers.
    QCheckBox* m_discoverCheckBox;
    WrapLabel* m_errorLabel;
    observe::WatchOptions m_options;
};

} // namespace halab::app
