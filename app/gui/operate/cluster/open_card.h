#pragma once

#include <QFrame>

class QLabel;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// The "Open your own files" card: a drop area, buttons to choose files or a folder, and assurances about how the files
/// are treated.
class OpenCard : public QFrame {
    Q_OBJECT

public:
    explicit OpenCard(QWidget* parent = nullptr);

    /// Shows the name of what is being dragged. An empty name restores the normal prompt.
    void showDropHint(const QString& name);
    /// Shows why the files couldn't be opened. Empty strings hide the error.
    void showError(const QString& title, const QString& reason);
    QString errorText() const;
    QPushButton* filesButton() const { return m_filesButton; }

Q_SIGNALS:
    void chooseFilesRequested();
    void chooseFolderRequested();

private:
    QWidget* makeDropArea();
    QWidget* makeAssurances();
    void applyTheme();

    QFrame* m_dropArea = nullptr;
    QLabel* m_title = nullptr;
    QLabel* m_icon = nullptr;
    WrapLabel* m_dropPrompt = nullptr;
    WrapLabel* m_supportedFilesLabel = nullptr;
    QFrame* m_errorBox = nullptr;
    WrapLabel* m_errorTitle = nullptr;
    WrapLabel* m_errorReason = nullptr;
    QPushButton* m_filesButton = nullptr;
    QList<QLabel*> m_checkMarks;
    bool m_isDragActive = false;
};

} // namespace halab::app
