#pragma once

// The "Copy a link" dialog. The user chooses what the link opens, reviews everything it contains, and enters the
// address of the web page that opens it.

#include "gui/operate/sharing/link_work.h"
#include "share/link_maker.h"

#include <QDialog>
#include <QStringList>

#include <optional>
#include <utility>
#include <vector>

class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace halab::app {

class ComboBox;
class WrapLabel;

/// The link targets that LinkDialog offers.
struct LinkOffers {
    std::vector<std::pair<QString, links::Link>> drafts; ///< each with its display name
    int chosen = 0;
    QString lack = {}; ///< explains why a target is not offered; may be empty
};

class LinkDialog : public QDialog {
    Q_OBJECT

public:
    /// `offers` must contain at least one draft.
    LinkDialog(LinkOffers offers, const QString& labsFolder, QWidget* window);

    /// Returns the link, including the page address if there is one. Returns an empty string until the link has been
    /// generated.
    QString text() const;

private:
    QWidget* makeBody();
    QWidget* makeButtons();
    void make();
    void take(const Result<links::MadeLink>& made);
    void showLink();
    QString address() const;
    QString sizeText() const;
    void copy(const QString& text);
    void save();

    LinkOffers m_offers;
    std::string m_labsFolder;
    LinkWork m_work;
    std::optional<links::MadeLink> m_made;
    QStringList m_texts; ///< the text for each entry of m_contentSelector

    ComboBox* m_kinds = nullptr;
    ComboBox* m_parts = nullptr;
    QPlainTextEdit* m_text = nullptr;
    WrapLabel* m_remains = nullptr;
    QLineEdit* m_address = nullptr;
    QLineEdit* m_link = nullptr;
    WrapLabel* m_state = nullptr;
    QPushButton* m_copy = nullptr;
    QPushButton* m_frame = nullptr;
    QPushButton* m_save = nullptr;
};

} // namespace halab::app
