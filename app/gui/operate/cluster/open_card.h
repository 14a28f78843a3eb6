#pragma once

#include <QFrame>

class QBoxLayout;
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
    void offer(const QString& what);
    /// Shows why the files couldn't be opened. Empty strings hide the error.
    void complain(const QString& title, const QString& why);
    QString complaint() const;
    QPushButton* filesButton() const { return m_files; }

Q_SIGNALS:
    void filesWanted();
    void folderWanted();

private:
    QWidget* makeField();
    QWidget* makePromises();
    void dress();

    QFrame* m_field = nullptr;
    QLabel* m_title = nullptr;
    QLabel* m_picture = nullptr;
    WrapLabel* m_invitation = nullptr;
    WrapLabel* m_names = nullptr;
    QFrame* m_complaint = nullptr;
    WrapLabel* m_complaintTitle = nullptr;
    WrapLabel* m_why = nullptr;
    QPushButton* m_files = nullptr;
    QPushButton* m_folder = nullptr;
    QList<QLabel*> m_ticks;
    bool m_isOffered = false;
};

} // namespace halab::app
