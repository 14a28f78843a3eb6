#pragma once

#include <QFrame>

#include <string>

class QToolButton;

namespace halab::app {

class WrapLabel;

/// A collapsible card below the guide that offers a shell command for copying.
class CommandCard : public QFrame {
    Q_OBJECT

public:
    struct Options {
        QString name; ///< The object name of the button that expands the card.
        QString title, introduction;
        bool isInitiallyOpen = false;
    };

    CommandCard(const Options& options, QWidget* parent);
    /// Shows `command`, or hides the card if it is empty. `look` says in Markdown what to look for in its output.
    void show(const std::string& command, const std::string& look = {});
    /// Elides the command to one line, to save space in a short window.
    void setCompact(bool isCompact);
    /// Opens or closes the card, unless the user has ever done so.
    void setOpenByDefault(bool isOpen);

Q_SIGNALS:
    void openedByUser();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void updateLayout();
    void updateCommandLabel();

    bool m_isCompact = false, m_wasToggledByUser = false;
    QString m_command; ///< The full command for copying to the clipboard, without elision or line break hints.
    std::string m_look;
    QToolButton* m_expandButton = nullptr;
    QToolButton* m_copyButton = nullptr;
    WrapLabel* m_introLabel = nullptr;
    WrapLabel* m_commandLabel = nullptr;
    WrapLabel* m_lookLabel = nullptr;
};

} // namespace halab::app
