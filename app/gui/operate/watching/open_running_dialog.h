#pragma once

#include "running/watch.h"

#include <QDialog>

class QCheckBox;
class QLineEdit;
class QPlainTextEdit;

namespace halab::app {

class WrapLabel;

/// Which running servers are to be watched, and how they want to be asked.
class OpenRunningDialog : public QDialog {
    Q_OBJECT

public:
    explicit OpenRunningDialog(QWidget* parent = nullptr);

    const running::WatchOptions& options() const { return m_options; }
    void accept() override; ///< only with addresses that can be asked

private:
    Status read();

    QPlainTextEdit* m_addresses;
    QLineEdit* m_client; ///< the file of --http.config.file
    QCheckBox* m_follow;
    WrapLabel* m_fault;
    running::WatchOptions m_options;
};

} // namespace halab::app
