#pragma once

#include <QFrame>

#include <string>

class QToolButton;

namespace halab::app {

class WrapLabel;

/// The collapsible "In production" card, which shows the current step as a command for a real cluster.
class ProductionCard : public QFrame {
    Q_OBJECT

public:
    explicit ProductionCard(QWidget* parent = nullptr);
    /// Shows `command`, or hides the card if it is empty.
    void show(const std::string& command);
    /// Elides the command to one line, to save space in a short window.
    void setCompact(bool isCompact);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void updateLayout();
    void updateCommandLabel();

    bool m_isCompact = false;
    QString m_command; ///< The full command for copying to the clipboard, without elision or line break hints.
    QToolButton* m_expandButton = nullptr;
    QToolButton* m_copyButton = nullptr;
    WrapLabel* m_introLabel = nullptr;
    WrapLabel* m_commandLabel = nullptr;
};

} // namespace halab::app
