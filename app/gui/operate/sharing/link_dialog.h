#pragma once

// The "Copy a link" dialog. The user chooses the link's target, reviews the link's contents, and enters the address
// where the web version of HA Lab is hosted.

#include "gui/operate/sharing/link_job_runner.h"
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

/// The share links that the user can choose from in LinkDialog.
struct LinkOffers {
    /// The share links that the user can choose from, each paired with its display name.
    std::vector<std::pair<QString, share::ShareLink>> drafts;
    int defaultIndex = 0;
    QString unavailableReason = {}; ///< Tells the user why one kind of share link is not available. May be empty.
};

class LinkDialog : public QDialog {
    Q_OBJECT

public:
    /// Creates the dialog for copying a shareable link. `offers` lists what the link can point to, and must have at
    /// least one choice.
    LinkDialog(LinkOffers offers, const QString& labsFolder, QWidget* window);

    /// Returns the link, including the page address if there is one. Returns an empty string until the link has been
    /// generated.
    QString text() const;

private:
    QWidget* makeBody();
    QWidget* makeButtons();
    void generateLink();
    void onLinkGenerated(const Result<share::CreatedLink>& result);
    void showLink();
    QString pageAddress() const;
    QString linkStatusText() const;
    void copy(const QString& text);
    void save();

    LinkOffers m_offers;
    std::string m_labsFolder;
    LinkJobRunner m_runner;
    std::optional<share::CreatedLink> m_generatedLink;
    QStringList m_contentTexts; ///< the text for each entry of m_contentSelector

    ComboBox* m_targetSelector = nullptr;
    ComboBox* m_contentSelector = nullptr;
    QPlainTextEdit* m_contentView = nullptr;
    WrapLabel* m_privacyNote = nullptr;
    QLineEdit* m_pageAddressField = nullptr;
    QLineEdit* m_linkField = nullptr;
    WrapLabel* m_statusLabel = nullptr;
    QPushButton* m_copyButton = nullptr;
    QPushButton* m_copyHtmlButton = nullptr;
    QPushButton* m_saveButton = nullptr;
};

} // namespace halab::app
