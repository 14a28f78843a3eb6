#pragma once

#include "running/watch_loop.h"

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

    const running::WatchOptions& options() const { return m_options; }
    void accept() override; ///< stays open and shows an error if the input is invalid

private:
    Status parseInput();

    QPlainTextEdit* m_addresses;
    QLineEdit* m_httpConfigFile; ///< as for --http.config.file
    /// Whether to also watch the servers that are discovered through the entered servers.
    QCheckBox* m_discoverCheckBox;
    WrapLabel* m_errorLabel;
    running::WatchOptions m_options;
};

} // namespace halab::app
