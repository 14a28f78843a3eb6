#include "common/labs/course_pack.h"

#include "base/base64.h"
#include "base/hash.h"
#include "base/html.h"
#include "base/json.h"

#include <algorithm>

namespace halab::app {

namespace {

/// The text that precedes the course pack's JSON in index.html. web/page/pack.js reads that JSON.
constexpr std::string_view packScriptPrefix = "<script>const pack = ";

/// Returns a SCORM 1.2 manifest with one item, whose resource consists of all `files`.
std::string buildScormManifest(const std::string& title, const std::vector<ZipEntry>& files)
{
    const auto titleElement = "<title>" + escapeXml(title.empty() ? "HA Lab" : title) + "</title>\n";
    std::string text = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                       "<manifest identifier=\"halab-" +
        sha256Hex(title).substr(0, 16) +
        "\" version=\"1\"\n"
        "    xmlns=\"http://www.imsproject.org/xsd/imscp_rootv1p1p2\"\n"
        "    xmlns:adlcp=\"http://www.adlnet.org/xsd/adlcp_rootv1p2\">\n"
        "  <metadata>\n"
        "    <schema>ADL SCORM</schema>\n"
        "    <schemaversion>1.2</schemaversion>\n"
        "  </metadata>\n"
        "  <organizations default=\"course\">\n"
        "    <organization identifier=\"course\">\n      " +
        titleElement + "      <item identifier=\"exercises\" identifierref=\"page\">\n        " + titleElement +
        "      </item>\n"
        "    </organization>\n"
        "  </organizations>\n"
        "  <resources>\n"
        "    <resource identifier=\"page\" type=\"webcontent\" adlcp:scormtype=\"sco\" href=\"index.html\">\n";
    for (const auto& file : files)
        text += "      <file href=\"" + escapeXml(file.name) + "\"/>\n";
    return text + "    </resource>\n  </resources>\n</manifest>\n";
}

/// Reads the web build's program files, icon, service worker and copyright notice from `folder`. `index` is the text of
/// index.html. Reads only the program files that `index` names, so files left by earlier releases are skipped.
Result<std::vector<ZipEntry>> readPageAssets(const std::string& index, const Disk& disk, const std::string& folder)
{
    std::vector<std::string> names{"icon.png", "service-worker.js"};
    if (disk.exists(folder + "/copyright.txt"))
        names.emplace_back("copyright.txt");
    for (auto at = index.find("'halab."); at != std::string::npos; at = index.find("'halab.", at + 1)) {
        const auto end = index.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.", at + 1);
        if (auto name = index.substr(at + 1, end - at - 1);
            name.ends_with(".gz") && !std::ranges::contains(names, name))
            names.push_back(std::move(name));
    }
    std::vector<ZipEntry> files;
    for (const auto& name : names) {
        auto bytes = disk.read(folder + "/" + name);
        if (!bytes)
            return fail(
                ErrorKind::NotFound, "the web app in " + folder + " is not complete: " + name + " cannot be read");
        files.push_back({.name = name, .bytes = std::move(*bytes)});
    }
    return files;
}

} // namespace

std::string toJson(const CoursePack& pack)
{
    json::Writer out;
    out.beginObject().field("title", pack.title).field("scorm", pack.isScorm).key("labs").beginArray();
    for (const auto& lab : pack.labs) {
        out.beginObject().field("name", lab.name);
        if (lab.bundle)
            out.field("files", base64Encode(lab.bundle->toBytes()));
        out.endObject();
    }
    return out.endArray().endObject().take();
}

Result<CoursePack> parseCoursePack(std::string_view text)
{
    if (text.size() > CoursePack::bytesMax)
        return fail(ErrorKind::Limit,
            "the list of exercises is too large (limit: " + std::to_string(CoursePack::bytesMax >> 20U) + " MiB)");
    const auto value = json::parse(text);
    HALAB_TRY(value);
    const auto& labs = (*value)["labs"];
    if (labs.size() == 0 || labs.size() > CoursePack::labsMax)
        return fail(ErrorKind::InvalidInput,
            "the list has no exercises, or too many (limit: " + std::to_string(CoursePack::labsMax) + ")");
    CoursePack pack{.title = (*value)["title"].text(), .isScorm = (*value)["scorm"].boolOr(false), .labs = {}};
    for (std::size_t i = 0; i < labs.size(); ++i) {
        CoursePack::Lab lab{.name = labs.at(i)["name"].text()};
        if (lab.name.empty() || lab.name.starts_with('.') || lab.name.contains('/'))
            return fail(ErrorKind::InvalidInput, "“" + lab.name + "” is not the name of a lab");
        if (const auto* files = labs.at(i)["files"].string()) {
            auto bundle = lab::LabBundle::fromBytes(base64Decode(*files).value_or(""));
            if (!bundle)
                return fail(bundle.error().kind, lab.name + ": " + bundle.error().toString());
            lab.bundle = std::move(*bundle);
        }
        pack.labs.push_back(std::move(lab));
    }
    return pack;
}

Result<std::vector<ZipEntry>> buildPackFiles(const CoursePack& pack, const Disk& disk, const std::string& pageFolder)
{
    auto index = disk.read(pageFolder + "/index.html");
    if (!index)
        return fail(
            ErrorKind::NotFound, pageFolder + " has no index.html. Name the folder of the web app with --folder");
    if (index->contains(packScriptPrefix))
        return fail(ErrorKind::InvalidInput, pageFolder + " is packed already. Name the web app that came with HA Lab");
    const auto headEnd = index->find("</head>");
    if (headEnd == std::string::npos || !index->contains("var packing = "))
        return fail(ErrorKind::InvalidInput, pageFolder + " does not hold the web app of this release of HA Lab");
    const auto json = toJson(pack); // Contains no "<", which could end the script element.
    if (json.size() > CoursePack::bytesMax)
        return fail(ErrorKind::Limit,
            "your own labs take more than " + std::to_string(CoursePack::bytesMax >> 20U) + " MiB. Pack fewer of them");
    auto files = readPageAssets(*index, disk, pageFolder);
    HALAB_TRY(files);
    index->insert(headEnd, std::string(packScriptPrefix) + json + ";</script>\n");
    files->push_back({.name = "index.html", .bytes = std::move(*index)});
    std::string list;
    for (const auto& file : *files)
        list += file.name + "\n";
    files->insert(files->begin(), {.name = std::string(packListName), .bytes = list});
    if (pack.isScorm)
        files->insert(files->begin() + 1, {.name = "imsmanifest.xml", .bytes = buildScormManifest(pack.title, *files)});
    return files;
}

} // namespace halab::app
